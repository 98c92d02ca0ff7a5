package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.files.ConfigPaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Uses the configuration files on two masters, a witness and a worker, all installed as services. The first master runs
 * under systemd where the machine allows it.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConfigFilesTest {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String NODE_PID = "$(cat /var/lib/covey/lock)";

    @RegisterExtension
    private static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(machines -> {
        Assumptions.assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs /dev/fuse");
        for (String program : "vi nano rsync git inotifywait jsonschema yq haproxy nft".split(" ")) {
            Assumptions.assumeTrue(TestMachines.onPath(program).isPresent(), "needs " + program);
        }
        Scenario scenario = new Scenario(machines);
        scenario.start();
        return scenario;
    });

    @Test
    @Order(1)
    void ordinaryToolsWorkOnTheMount() {
        CLUSTER.get().ordinaryToolsWorkOnTheMount();
    }

    @Test
    @Order(2)
    void oneOfTwoWritersWins() throws IOException {
        CLUSTER.get().oneOfTwoWritersWins();
    }

    @Test
    @Order(3)
    void concurrentWritesLoseNothing() throws IOException {
        CLUSTER.get().concurrentWritesLoseNothing();
    }

    @Test
    @Order(4)
    void rulesCheckFilesAndRunCommands() {
        CLUSTER.get().rulesCheckFilesAndRunCommands();
    }

    @Test
    @Order(5)
    void aWorkerCannotBypassRules() {
        CLUSTER.get().aWorkerCannotBypassRules();
    }

    @Test
    @Order(6)
    void theMountReturnsAfterTheAgentDies() {
        CLUSTER.get().theMountReturnsAfterTheAgentDies();
    }

    @Test
    @Order(7)
    void withoutQuorumFilesAreReadOnly() {
        CLUSTER.get().withoutQuorumFilesAreReadOnly();
    }

    /** Runs a script in the mount, with the functions of {@code config-files.sh}. */
    static String run(TestMachines machines, LabHost host, String script) {
        return host.run(
                BOUND,
                "exec 2>&1; covey() { %s; }; . %s\n%s"
                        .formatted(
                                machines.command("\"$@\""),
                                Objects.requireNonNull(ConfigFilesTest.class.getResource("config-files.sh"))
                                        .getPath(),
                                script));
    }

    private static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost witness;
        private final LabHost worker;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            witness = machines.host("witness", 3);
            worker = machines.host("worker", 4);
        }

        private String on(LabHost host, String script) {
            return run(machines, host, script);
        }

        private static Path file(LabHost host, String path) {
            return host.path(ConfigPaths.MOUNT_POINT + "/" + path);
        }

        void start() {
            if (Files.isDirectory(Path.of("/sys/fs/cgroup/systemd"))) {
                one.startSystemd();
                one.run("hostname one");
            }
            machines.covey(one, "create lab --no-worker --service");
            for (LabHost host : List.of(two, witness, worker)) {
                String role = host.equals(two) ? "master" : host.name();
                machines.covey(host, "join --service " + machines.value(one, "join-info --role " + role));
            }
            until(
                    "three vote",
                    () -> TestMachines.asked(one, "masters")
                                    .at("/quorum/reached")
                                    .asInt()
                            == 3);
        }

        void ordinaryToolsWorkOnTheMount() {
            on(worker, "eventually fails 'Permission denied' mkdir unruled");
            on(one, "covey config rule set / --writers all");
            on(worker, "editors; copies; version_control; locks_and_watches; attributes; limits");
            on(worker, "saves");
            on(two, "eventually test -e gone.bak -a ! -e gone");
            assertThat(TestMachines.asked(one, "config-files/history?path=saved")
                            .path("items"))
                    .extracting(version -> version.path("type").asString())
                    .hasSizeGreaterThan(8)
                    .containsOnly("file");
            on(witness, "eventually holds edited 'nano sed'; git -C repository fsck --strict");
            try (RunningProcess tail = two.start("tail", "tail -f -s 0.1 /etc/covey/cluster/edited")) {
                until("tail has the file", () -> tail.output().contains("nano sed"));
                on(witness, "echo appended | tee -a edited");
                until("tail follows another node", () -> tail.output().contains("appended"));
            }
            assertThat(on(two, "covey config history edited")).contains("root@witness", "root@worker");
            // A redirection makes one version; no empty file precedes it.
            assertThat(TestMachines.asked(one, "config-files/history?path=redirected")
                            .path("items"))
                    .hasSize(2);
            on(
                    two,
                    "head -c 1M /dev/urandom >/root/max; covey config put max /root/max; covey"
                            + " config cat max | cmp - /root/max");
        }

        void oneOfTwoWritersWins() throws IOException {
            // The first round creates the file, and the second replaces it.
            for (String letter : List.of("a", "b")) {
                String content = letter.repeat(300_000);
                OutputStream loser = Files.newOutputStream(file(worker, "contested"));
                loser.write(new byte[400_000]);
                Files.writeString(file(two, "contested"), content);
                assertThatThrownBy(loser::close).hasMessageContaining("Stale file handle");
                on(worker, "eventually grep -q ^%s contested".formatted(letter));
                assertThat(file(worker, "contested")).hasContent(content);
            }
            try (InputStream reader = Files.newInputStream(file(worker, "contested"))) {
                assertThat(reader.read()).isEqualTo('b');
                Files.writeString(file(two, "contested"), "c".repeat(400_000));
                on(worker, "eventually grep -q ^c contested");
                assertThat(reader).hasContent("b".repeat(299_999));
            }
        }

        void concurrentWritesLoseNothing() throws IOException {
            on(one, "echo start >edits");
            CompletableFuture<String> other =
                    CompletableFuture.supplyAsync(() -> on(two, "contend two worker"), Thread.ofVirtual()::start);
            on(worker, "contend worker two");
            other.join();
            on(one, "eventually contended");

            try (OutputStream _ = Files.newOutputStream(file(worker, "held"), StandardOpenOption.CREATE_NEW)) {
                on(two, "fails 'exist' sh -Cc ': >held'");
            }
            try (OutputStream rotation = Files.newOutputStream(file(worker, "log"))) {
                // Not by a shell: a child process would close the open file, which saves it.
                Files.writeString(file(two, "log"), "late\n", StandardOpenOption.APPEND);
                rotation.write("rotated\n".getBytes(StandardCharsets.UTF_8));
            }
            on(two, "eventually holds log rotated");
        }

        void rulesCheckFilesAndRunCommands() {
            on(one, "validators");
            on(one, """
                    covey config rule set apps/web --nodes one,workers \\
                        --on-change 'cat /etc/covey/cluster/apps/web/* >>/etc/applied; \
                            test $(hostname) = one'
                    mkdir -p apps/web && echo first >apps/web/site
                    eventually holds /etc/applied first
                    """);
            until(
                    "both results are shown",
                    () -> machines.covey(one, "config results").matches("(?s).*one +succeeded.*worker +failed.*"));
            on(worker, "holds /etc/applied first");
            on(two, "test ! -e /etc/applied");
            until(
                    "the failure is a warning",
                    () -> machines.covey(one, "node show worker").contains("on-change command"));
        }

        void aWorkerCannotBypassRules() {
            on(one, "mkdir private; echo top-secret >private/key; echo was-public >token");
            on(
                    two,
                    "eventually holds private/key top-secret; fails 'Permission denied' runuser -u"
                            + " nobody cat private/key");
            on(witness, "eventually holds token was-public; test ! -e private");
            on(worker, "eventually holds token was-public");
            on(one, "covey config rule set token --readers masters; covey master transfer one");
            long version = TestMachines.asked(one, "config-files?path=private/key")
                    .at("/items/0/version")
                    .asLong();
            on(worker, "hostile_worker %s %d".formatted(one.address(), version));
        }

        void theMountReturnsAfterTheAgentDies() {
            on(worker, "frozen_agent " + NODE_PID);
            on(worker, "killed_mount_command");
            on(one, "killed_agent " + NODE_PID);
            on(one, "eventually touch back; holds /etc/applied first");
        }

        void withoutQuorumFilesAreReadOnly() {
            machines.covey(one, "master transfer one");
            on(one, "eventually touch durable; echo acknowledged | tee durable");
            one.powerOff();
            on(two, "eventually touch failover; holds durable acknowledged");
            on(worker, "eventually holds durable acknowledged");
            witness.powerOff();
            String readOnly = """
                    eventually fails 'Read-only file system' tee -a durable
                    eventually fails 'Read-only file system' mkdir new
                    holds durable acknowledged
                    """;
            on(two, readOnly);
            until(
                    "the status says so",
                    () -> two.tried(BOUND, machines.command("status --timeout 3s"))
                            .contains("Configuration files are read-only"));
            two.powerOff();
            worker.run("rm -f /etc/cron.d/covey");
            worker.reboot();
            worker.start("service", "env %s /var/lib/covey/run/supervise.sh".formatted(BuiltProgram.environment()));
            on(worker, readOnly);
            on(worker, "cd /; kill $(cat /var/lib/covey/run/supervisor.pid); eventually test ! -e" + " $mount");
        }
    }
}
