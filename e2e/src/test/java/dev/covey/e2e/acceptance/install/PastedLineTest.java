package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.FencedCodeBlock;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.pki.join.JoinString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** "Add a server" is one line, pasted or in user data, on a machine that has neither Java nor this checkout. */
@Tag("acceptance")
@Tag("long")
final class PastedLineTest {

    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String PROGRAM = "/opt/own/covey/bin/covey ";

    /** To make Java's caches takes a minute of a processor: once is enough to see that it works. */
    private static final String COLD = "export COVEY_WARM=no; ";

    @TempDir
    Path work;

    @SuppressWarnings("NullAway.Init") // the test's first step
    private LabHost master;

    @SuppressWarnings("NullAway.Init")
    private LabHost bare;

    @Test
    void aFreshServerJoinsWithOnePastedLineAndUninstallsCleanly() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            RunningProcess node = startMaster(lab);
            bare = bareHost(lab);
            try {
                aLineForAnotherClusterIsRefused();
                aLineWithAnotherServersKeyIsRefused();
                theLineMakesAWorker("");
                assertThat(bare.run("ls /opt/covey/cache").split("\n")).contains("cli.aot", "worker.aot");
                programsOnTheWorkerAskHowItIs();
                uninstallLeavesNothing();
                master.run(PROGRAM + "node remove bare --yes");
                bare.run("rm /usr/bin/curl");
                theLineMakesAWorker(COLD);
                cloudInitMakesAWorker(lab);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + node.output(), e);
            }
        }
    }

    /** A master that runs from the package, as every machine but a developer's does. */
    private RunningProcess startMaster(NamespaceLab lab) {
        String xray = TestMachines.program("xray", "COVEY_XRAY");
        Path tarball = new PackageBuilder(BuiltProgram.home(), work).tarball().file();
        master = lab.host("master", 1, "/usr/lib/jvm");
        master.run(SOON, "mkdir -p /opt/own && tar -C /opt/own -xzf " + tarball);
        RunningProcess node = master.start("up", "env COVEY_XRAY=" + xray + " " + PROGRAM + "up");
        Awaitility.await("the master is up")
                .atMost(SOON)
                .until(() -> node.output().contains("Ports to open"));
        return node;
    }

    private static LabHost bareHost(NamespaceLab lab) {
        LabHost host = lab.host(
                "bare",
                2,
                "/usr/lib/jvm",
                "/root",
                "/tmp",
                Path.of("..").toAbsolutePath().normalize().toString());
        assertThat(host.exitOf(Duration.ofSeconds(9), "java -version || test -e /opt/own"))
                .isNotZero();
        return host;
    }

    private JsonNode invitation() {
        return Json.readTree(Json.utf8(master.run(SOON, PROGRAM + "join-info -o json 2>/dev/null")));
    }

    private void aLineForAnotherClusterIsRefused() {
        JsonNode made = invitation();
        String text = made.path("joinString").asString();
        JoinString s = JoinString.parse(text);
        String other =
                new JoinString(s.masters(), "ab".repeat(32), s.secretId(), s.secret(), s.roles(), s.expiresAt()).text();
        String line = made.path("command").asString().replace(text, other);

        assertThat(bare.tried(SOON, COLD + line + "; echo \"ended with $?\""))
                .contains("the SHA-256 of its CA should be abab")
                .contains("the program is removed again")
                .containsPattern("ended with [1-9]");
        nothingIsLeft();
    }

    private void aLineWithAnotherServersKeyIsRefused() {
        String line = invitation().path("command").asString().replaceAll("//[^']{4}", "//AAAA");

        assertThat(bare.exitOf(SOON, line)).isNotZero();
        nothingIsLeft();
    }

    private void theLineMakesAWorker(String setting) {
        String printed = bare.run(SOON, setting + invitation().path("command").asString());

        assertThat(printed).contains("Joined cluster 'covey' as 'bare'");
        awaitReady("bare");
    }

    /** Runs cloud-init's stages on the example, as a first boot does. The first attempt finds no master. */
    private void cloudInitMakesAWorker(NamespaceLab lab) {
        String cloudInit = System.getenv("COVEY_CLOUD_INIT");
        Assumptions.assumeTrue(cloudInit != null, "needs the package of cloud-init (COVEY_CLOUD_INIT)");
        Path root = Path.of("..").toAbsolutePath().normalize();
        String documented = FencedCodeBlock.of(root.resolve("docs/servers.md")).stream()
                .map(block -> String.join("\n", block.body()))
                .filter(text -> text.contains("JOIN_COMMAND"))
                .findFirst()
                .orElseThrow();
        String userData = master.run(SOON, """
                PATH=/opt/own/covey/bin:$PATH; cd /srv; ln -s %s/examples .
                { %s
                } 2>/dev/null; cat user-data
                """.formatted(root, documented));
        LabHost cloud = lab.host("cloud", 3, "/usr/lib/jvm");
        cloud.run(SOON, """
                set -e; dpkg-deb --fsys-tarfile %s | tar -C / --keep-directory-symlink -x
                mkdir -p /var/lib/cloud/seed/nocloud; cd /var/lib/cloud/seed/nocloud
                echo 'instance-id: first' >meta-data
                cat >user-data <<'END'
                %s
                END
                cat >/etc/cloud/cloud.cfg.d/99-lab.cfg <<END
                datasource_list: [NoCloud]
                network: {config: disabled}
                cloud_init_modules: [write-files]
                cloud_config_modules: [runcmd]
                cloud_final_modules: [scripts-user]
                END
                cloud-init schema --config-file user-data
                cloud-init init --local; cloud-init init; cloud-init modules --mode config
                ip route add unreachable %s
                """.formatted(cloudInit, userData, master.address()));
        RunningProcess boot = cloud.start("boot", "env -i PATH=$PATH COVEY_WARM=no cloud-init modules --mode final");
        String log = "cat /var/log/cloud-init*.log";
        Awaitility.await("the first attempt fails")
                .atMost(SOON)
                .until(() -> cloud.run(log).contains("curl: (7)"));
        cloud.run("ip route del unreachable " + master.address());

        assertThat(boot.await(SOON)).as(() -> cloud.run(log)).isZero();
        awaitReady("cloud");
        assertThat(cloud.run(log + "; ls /run"))
                .contains("Joined cluster 'covey' as 'cloud'")
                .doesNotContain("covey1-", "\ncovey-join\n");
    }

    private void awaitReady(String name) {
        Awaitility.await("the worker is Ready")
                .atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> state(name).equals("Ready"));
    }

    private String state(String name) {
        String nodes = master.run(SOON, PROGRAM + "nodes -o json 2>/dev/null");
        return Json.readTree(Json.utf8(nodes))
                .path("items")
                .valueStream()
                .filter(node -> node.path("name").asString().equals(name))
                .map(node -> node.at("/status/state").asString())
                .findFirst()
                .orElse("none");
    }

    private void programsOnTheWorkerAskHowItIs() {
        String ask = "curl -fsSk https://127.0.0.1:8443";
        assertThat(bare.run(ask + "/healthz")).contains("ok");
        assertThat(bare.run(ask + "/readyz")).contains("worker");
        assertThat(bare.exitOf(SOON, ask + "/readyz?active=true")).isNotZero();
        assertThat(bare.run(ask + "/metrics")).contains("covey_agent_ready{node=\"bare\"} 1.0");
        assertThat(bare.exitOf(SOON, ask + "/v1/clusters")).isNotZero();
        assertThat(master.exitOf(SOON, "curl -fsk -m 5 https://10.77.0.2:8443/healthz"))
                .as("others may not ask")
                .isNotZero();
        String memory = bare.run("grep VmRSS /proc/$(cat /var/lib/covey/lock)/status");
        System.out.println("a worker's " + memory.strip());
    }

    private void uninstallLeavesNothing() {
        assertThat(bare.run(SOON, "covey uninstall --yes")).contains("Covey is removed from this machine");
        nothingIsLeft();
    }

    private void nothingIsLeft() {
        assertThat(bare.run("ps -e -o args=").lines())
                .filteredOn(line -> line.contains("covey") || line.contains("xray"))
                .isEmpty();
        assertThat(written()).isEmpty();
    }

    /** What was written on the bare host, but for what every booting machine writes. */
    private List<String> written() {
        Path all = bare.written("/");
        List<String> own = List.of("etc/hosts", "etc/resolv.conf");
        try (Stream<Path> files = Files.walk(all)) {
            return files.filter(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> all.relativize(file).toString())
                    .filter(file -> !own.contains(file))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
