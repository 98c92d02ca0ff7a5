package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.RunCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What Covey needs of a real container engine, which runs in namespaces of its own. Needs root and BusyBox. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
abstract class ContainerEngineConformance {

    private static final HostPrograms PROGRAMS = IsolatedEngine.PROGRAMS;
    private static final String IMAGE = "a".repeat(64);
    static final String IDLE = "trap exit TERM; while :; do sleep 1 & wait; done";
    private static final String LISTING = "cd /; find app data bin/tool -exec stat -c '%n %F %u:%g %a %N' {} + | sort;"
            + " find app data -type f -exec md5sum {} + | sort; stat -c %h app/new";

    private final TaskRunner tasks = new TaskRunner("test");
    private Path directory = Path.of("");
    private @Nullable IsolatedEngine service;
    private @Nullable DockerEngine engine;

    /** Returns the engine's program. */
    abstract String program();

    /** Returns a script that runs the engine with all its files in the working directory, and its socket 'api'. */
    abstract String script();

    @BeforeAll
    void startEngine(@TempDir Path temporary) throws Exception {
        IsolatedEngine.assumeAvailable(program());
        directory = temporary;
        service = new IsolatedEngine(directory, script(), tasks);
        engine = service.connect(directory.resolve("api"), Clock.system());
        loadImage(IMAGE, "", "{\"Env\":[\"PATH=/bin\",\"FROM_IMAGE=yes\"],\"Volumes\":{\"/data\":{}}}");
    }

    DockerEngine engine() {
        return Objects.requireNonNull(engine);
    }

    private void loadImage(String digest, String name, String settings) throws Exception {
        Objects.requireNonNull(service).loadImage(engine(), digest, name, settings);
    }

    @AfterEach
    void removeContainers() throws InstanceException {
        for (String instance : engine().containers().keySet()) {
            engine().stop(instance, 1);
            engine().remove(instance);
        }
        engine().keepImages(Set.of(IMAGE));
        assertThat(images()).as("no image is left over").hasSize(1);
    }

    @AfterAll
    void stopEngine() {
        if (service != null) {
            service.close();
        }
        tasks.close();
    }

    private List<JsonNode> images() throws InstanceException {
        return engine().roots()
                .access()
                .call(
                        "to list",
                        docker -> docker.request("GET", "/images/json")
                                .json()
                                .valueStream()
                                .toList());
    }

    static InstanceItem.Builder instance(String id, String script) {
        return InstanceItem.newBuilder()
                .setId(id)
                .setName(id)
                .setImage(IMAGE)
                .addAllCommand(List.of("sh", "-c", script));
    }

    void start(InstanceItem instance) throws InstanceException {
        engine().create(instance);
        engine().start(instance);
    }

    /** Keeps the end of what it receives. */
    private static final class LastOutput implements TaskOutput {
        private static final int KEPT = 1 << 16;

        private String text = "";
        volatile boolean closed;

        @Override
        public void begun() {}

        @Override
        public synchronized void output(byte[] bytes) {
            String all = text + new String(bytes, StandardCharsets.UTF_8);
            text = all.substring(Math.max(0, all.length() - KEPT));
        }

        @Override
        public void errors(byte[] bytes) {
            output(bytes);
        }

        @Override
        public boolean isDisconnected() {
            return closed;
        }

        synchronized String text() {
            return text;
        }
    }

    String run(String instance, String script) throws InstanceException {
        LastOutput out = new LastOutput();
        RunCommand command = RunCommand.newBuilder()
                .addAllCommand(List.of("sh", "-ec", script))
                .build();
        int code = engine().operations(tasks).run(instance, command, _ -> InputStream.nullInputStream(), out);
        assertThat(code).as(out.text()).isZero();
        return out.text();
    }

    @Test
    void aContainerRunsUntilItsShutdownHasEnded() throws Exception {
        start(instance(
                        "slow",
                        "trap 'touch /app/asked' TERM; touch /app/ready; until [ -e /app/go ]; do sleep 0.2; done")
                .build());
        run("slow", "until [ -e /app/ready ]; do sleep 0.1; done");
        long pid = engine().roots()
                .access()
                .call(
                        "to inspect",
                        docker -> docker.inspect("slow").at("/State/Pid").asLong());
        Path files = Path.of("/proc/%d/root/app".formatted(pid));
        FutureTask<Boolean> stop = new FutureTask<>(() -> {
            engine().stop("slow", 200);
            return true;
        });
        tasks.execute(stop);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(files.resolve("asked")));
        boolean running =
                Objects.requireNonNull(engine().containers().get("slow")).running();
        Files.createFile(files.resolve("go"));
        assertThat(stop.get()).isTrue();
        assertThat(running).isTrue();
    }

    @Test
    void aStoppedContainerIsMeasuredOnTheDiskThatHasItsFiles() throws Exception {
        start(instance("full", IDLE).build());
        run("full", "head -c 20000000 /dev/urandom >/app/written");
        engine().stop("full", 1);
        assertThat(engine().usage().copiedBytes("full")).isGreaterThan(20_000_000);
        assertThat(engine().usage().measure()).extractingByKey("full").matches(amount -> amount.bytes() > 20_000_000);
        assertThat(PROGRAMS.output(
                        "find", engine().usage().directory().orElseThrow().toString(), "-name", "written"))
                .isNotEmpty();
    }

    @Test
    void aContainerThatIsDeletedWhileAllAreMeasuredIsLeftOut() throws Exception {
        engine().create(instance("kept", IDLE).build());
        engine().create(instance("deleted", IDLE).build());

        var measured = engine().usage().measure(instance -> {
            if (instance.equals("deleted")) {
                assertThatCode(() -> engine().remove(instance)).doesNotThrowAnyException();
            }
            return true;
        });

        assertThat(measured).containsOnlyKeys("kept");
    }

    @Test
    void aLogIsBoundedAndItsReaderFollowsPastTheRotation() throws Exception {
        start(instance("loud", "echo first; " + IDLE).build());
        LastOutput out = new LastOutput();
        ReadLog follow = ReadLog.newBuilder().setLines(1).setFollow(true).build();
        tasks.execute(() -> assertThatCode(() -> engine().operations(tasks).readLog("loud", follow, out))
                .doesNotThrowAnyException());
        await().atMost(Duration.ofMinutes(1)).until(() -> out.text().contains("first"));

        run("loud", "yes $(printf %04000d 0) | head -c 35000000 >/proc/1/fd/1");

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            run("loud", "echo last >/proc/1/fd/1");
            return out.text().contains("last");
        });
        out.closed = true;
        String sizes = PROGRAMS.output(
                "find",
                directory.toString(),
                "-name",
                "*.log*",
                "!",
                "-path",
                directory + "/logs/*",
                "-printf",
                "%s\\n");
        assertThat(sizes.lines().mapToLong(Long::parseLong).sum()).isBetween(1L, 22_000_000L);
    }

    @Test
    void aCompleteLogHasOutputWithoutAFinalNewline() throws Exception {
        start(instance("terse", "printf 42").build());
        ReadLog complete = ReadLog.newBuilder().setLines(100_000).build();

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            LastOutput out = new LastOutput();
            engine().operations(tasks).readLog("terse", complete, out);
            return out.text().contains("42");
        });
    }

    @Test
    void aContainerGainsNoPrivilegesAndIsOnCoveysBridge() throws Exception {
        start(instance("plain", IDLE).build());
        start(instance("sudo", IDLE).addCapabilities("NEW_PRIVILEGES").build());

        assertThat(run("plain", "cat /proc/1/status")).contains("NoNewPrivs:\t1");
        assertThat(run("sudo", "cat /proc/1/status")).contains("NoNewPrivs:\t0");
        assertThat(PROGRAMS.output(
                        "cat",
                        "/proc/%d/net/dev"
                                .formatted(Objects.requireNonNull(service).pid())))
                .contains(BridgeNames.shared("n"));
    }

    @Test
    void anImageWithANameOfItsOwnIsDeletedWhenUnused() throws Exception {
        loadImage("b".repeat(64), "example.org/shop:7", "{}");
        assertThat(images()).hasSize(2);

        engine().keepImages(Set.of(IMAGE));

        assertThat(images()).hasSize(1);
    }

    @Test
    void anArchiveCannotPassItselfOffAsAnotherImage() throws Exception {
        String other = "c".repeat(64);
        String name = images().getFirst().path("RepoTags").get(0).asString().replace(IMAGE, other);

        loadImage("b".repeat(64), name, "{}");

        assertThat(engine().roots().access().call("to list", DockerConnection::imageNames))
                .containsOnlyKeys(name.replace(other, IMAGE), name.replace(other, "b".repeat(64)));
    }

    @Test
    void anImageBringsItsStandardSettingsButNoAnnotationsOrLabels() throws Exception {
        byte[] layer = Files.readAllBytes(directory.resolve("root.tar"));
        String hostile = "{'org.systemd.property.ExecStopPost': 'hostile', 'run.oci.handler': 'hostile'}";
        byte[] config = json("""
                {'architecture': '%s', 'os': 'linux',
                 'config': {'Env': ['KEPT=yes', 'CONTAINERS_CONF', 'CONT*'], 'Labels': %s},
                 'rootfs': {'type': 'layers', 'diff_ids': ['sha256:%s']}}
                """.formatted(ImageArchive.ARCHITECTURE, hostile, Sha256Digests.hex(layer)));
        byte[] manifest = json("{'schemaVersion': 2, 'annotations': %s, 'config': %s, 'layers': [%s]}"
                .formatted(hostile, descriptor("config.v1+json", config), descriptor("layer.v1.tar", layer)));
        Map<String, byte[]> files = new HashMap<>(Map.of(
                "oci-layout", json("{'imageLayoutVersion': '1.0.0'}"),
                "index.json",
                        json("{'schemaVersion': 2, 'manifests': [%s]}"
                                .formatted(descriptor("manifest.v1+json", manifest)))));
        Stream.of(layer, config, manifest).forEach(blob -> files.put("blobs/sha256/" + Sha256Digests.hex(blob), blob));
        Path file = directory.resolve("oci.tar");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (var each : files.entrySet()) {
                var entry = new TarArchiveEntry(each.getKey());
                entry.setSize(each.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(each.getValue());
                tar.closeArchiveEntry();
            }
        }

        engine().load("d".repeat(64), "archive", file);
        start(instance("annotated", IDLE).setImage("d".repeat(64)).build());

        assertThat(run("annotated", "echo $KEPT$CONTAINERS_CONF")).isEqualTo("yes\n");
        String inspected = engine().roots().access().call("to inspect", docker -> {
            String id = docker.request("GET", "/containers/json")
                    .json()
                    .path(0)
                    .path("Id")
                    .asString();
            return docker.request("GET", "/containers/" + id + "/json").json().toString();
        });
        assertThat(inspected + images()).contains("KEPT=yes").doesNotContain("hostile");
    }

    private static byte[] json(String text) {
        return Json.utf8(text.replace('\'', '"'));
    }

    private static String descriptor(String type, byte[] blob) {
        return "{'mediaType': 'application/vnd.oci.image.%s', 'digest': 'sha256:%s', 'size': %d}"
                .formatted(type, Sha256Digests.hex(blob), blob.length);
    }

    @Test
    void aSnapshotHasNothingOfItsSourcesIdentity() throws Exception {
        start(instance("source", IDLE)
                .addEnvironment("DB_PASSWORD=private-variable")
                .setAuthorizedKey("private-key")
                .setUserData("#!/bin/sh\n# private-script")
                .build());
        run("source", """
                echo kept >/app/new; chown 7:8 /app/new; mkdir -p /home/a/.ssh
                for each in etc/machine-id etc/ssh/ssh_host_rsa_key home/a/.ssh/id_rsa root/.ash_history data/rows
                do echo private-file >/$each; done
                """);
        Path file = directory.resolve("snapshot.tar");

        try (OutputStream to = Files.newOutputStream(file)) {
            engine().operations(tasks).save("source", to);
        }

        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat(Stream.of("variable", "key", "script", "file").filter(each -> content.contains("private-" + each)))
                .isEmpty();
        engine().load("c".repeat(64), "archive", file);
        start(instance("copy", "").clearCommand().setImage("c".repeat(64)).build());
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> !run("copy", "cat /etc/ssh/* || :").contains("No such"));
        assertThat(run("copy", "echo $FROM_IMAGE-$DB_PASSWORD; cat /app/new /etc/machine-id /data/seed"))
                .isEqualTo("yes-\nkept\ndata/seed\n");
        assertThat(run("copy", "stat -c %u:%g /app /app/new")).isEqualTo("0:0\n7:8\n");
    }

    /** The container counts in one file of its root and one of its VOLUME, and replaces both each time. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyOfARunningContainerIsFromOneMoment(boolean changesAreKnown) throws Exception {
        start(instance(
                        "busy",
                        "trap exit TERM; mkdir /data/sub; n=0; while :; do n=$((n + 1)); for to in /count /data/sub/count; do"
                                + " echo $n >$to.new; mv $to.new $to; done; done")
                .build());
        run("busy", "chown 7:8 /app; chmod 710 /app; ln /app/same /app/twin");
        Path root = directory.resolve("copy.tar");
        Path counter = Path.of("/proc/%d/root/count".formatted(engine().pid("busy")));
        String listing = "cd /; find app -exec stat -c '%n %F %u:%g %a' {} + | sort; cat app/twin app/new";
        List<String> counted = new ArrayList<>();
        String expected;
        try (RootCopy copy = new RootCopy(engine(), "busy", root, tasks)) {
            if (changesAreKnown) {
                copy.begin();
            }
            run("busy", "cd /app; rm -r gone old same; echo file >old; echo new >new; chmod 4711 mode");
            expected = run("busy", listing);
            copy.around(() -> counted.add(Files.readString(counter)));
            copy.finish();
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !Files.readString(counter).equals(counted.getFirst()));

        engine().roots().load("there", root, engine().roots().configuration("busy"));
        InstanceItem there = instance("there", IDLE).build();
        engine().createFromRoot(there);
        engine().start(there);
        assertThat(run("there", listing)).isEqualTo(expected);
        assertThat(run("there", "cat /count")).isEqualTo(counted.getFirst());
        assertThat(run("there", "echo $(($(cat /count) - $(cat /data/sub/count)))"))
                .isIn("0\n", "1\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUpdateOfACopyHasOnlyTheChangesAndGivesTheSameFiles(boolean atOneMoment) throws Exception {
        start(instance("here", IDLE).build());
        run(
                "here",
                "ln /app/same /app/twin; ln -s dir /app/link; mkdir /app/dir; : >/app/dir/a; head -c 2000000 /dev/urandom >/big");
        Path root = directory.resolve("root.tar");
        Path index = directory.resolve("index");
        var files =
                new RootUpdate.UpdateFiles(directory.resolve("root.update.tar"), directory.resolve("root.update.list"));
        try (RootCopy copy = new RootCopy(engine(), "here", root, tasks)) {
            copy.begin();
            run("here", "echo brief >/app/brief");
            copy.around(() -> {});
            copy.finish();
            copy.writeIndex(index);
        }
        run("here", "cd /app; rm -r brief gone old same; echo file >old; echo é >é; chmod 4711 mode; ln -s /etc out");
        run("here", "cd /app; rm link; mkdir link; echo new >link/a");
        String listing = "cd /; find app -exec stat -c '%n %F %u:%g %a' {} + | sort; cat app/twin app/é; md5sum big";
        String expected = run("here", listing);

        try (var update = new RootUpdate(engine(), "here", files, atOneMoment, tasks)) {
            assertThat(update.begin(index)).isTrue();
            update.around(() -> {});
        }
        assertThat(Files.size(files.changed())).isLessThan(100_000);
        if (atOneMoment) {
            files.applyTo(root);
        } else {
            applyAsTheGuideSays();
        }

        engine().roots().load("there", root, engine().roots().configuration("here"));
        InstanceItem there = instance("there", IDLE).build();
        engine().createFromRoot(there);
        engine().start(there);
        assertThat(run("there", listing)).isEqualTo(expected);
    }

    private void applyAsTheGuideSays() throws IOException, InterruptedException {
        String guide = Files.readString(Path.of(System.getProperty("covey.root", ".."), "docs/backups.md"));
        String steps = guide.replaceFirst("(?s).*python3 - <<'END'\n(.*?)END\n.*", "$1");
        assertThat(new ProcessBuilder("python3", "-c", steps)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void aMigratedContainerGetsOnlyTheChangesAndIsTheSame() throws Exception {
        start(instance("here", "trap 'echo down >/data/shutdown; exit' TERM; while :; do sleep 1 & wait; done")
                .build());
        run(
                "here",
                "chown 7:8 /app /data; chmod 710 /app; echo 1 >/data/pid; echo 1 >/app/é;"
                        + " head -c 2000000 /dev/urandom >/data/big");
        Path root = directory.resolve("exported.tar");
        Path layer = directory.resolve("layer.tar");
        String expected;
        try (RootChanges changes = new RootChanges(engine().files("here"))) {
            changes.beforeExport();
            engine().roots().export("here", root);
            changes.afterExport(root);
            changes.writeChangedFiles(layer);
            assertThat(changes.outdated())
                    .as("Docker 28 touches /etc in an export")
                    .isSubsetOf("etc");
            assertThat(changes.changedBytes())
                    .isEqualTo(4096L * changes.outdated().size());
            run("here", """
                    cd /app; rm -r gone old /data/pid; echo file >old; chmod 4711 mode; chown 5:6 /bin/tool /data/seed
                    mv a c; mv b a; mv c b; echo new >new; ln new link; ln -s /etc/shadow out; mkfifo pipe; echo 2 >é
                    mkdir -m 1777 'new dir' /data/sub; echo 1 >/data/sub/1; ln /data/sub/1 /data/sub/2
                    touch /data/shutdown
                    """);
            expected = run("here", LISTING);
            engine().stop("here", 30);
            changes.write(layer);
        }
        byte[] configuration = engine().roots().configuration("here");
        RootArchive.ImageLayer base = engine().roots().loadBase("there", root, configuration);
        Files.delete(root); // the engine must not need it again
        InstanceItem there = instance("there", IDLE).build();

        engine().roots().loadChanges("there", base, layer, configuration);
        engine().createFromRoot(there);
        engine().start(there);

        assertThat(Files.size(layer)).isLessThan(100_000);
        assertThat(run("there", "cat /data/shutdown; : >/data/shutdown")).isEqualTo("down\n");
        assertThat(run("there", LISTING)).isEqualTo(expected);
    }
}
