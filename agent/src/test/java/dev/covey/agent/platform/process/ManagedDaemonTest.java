package dev.covey.agent.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
final class ManagedDaemonTest {
    @TempDir
    Path parent;

    @AfterEach
    void stop() throws IOException {
        ManagedDaemon.stopAll(parent);
    }

    @Test
    void aDaemonHasItsOwnUserAndOnlyBindsLowPorts() throws Exception {
        String status = output("one", "cat /proc/self/status");
        assertThat(status)
                .contains("NoNewPrivs:\t1", "CapEff:\t0000000000000400", "CapBnd:\t0000000000000400")
                .doesNotContain("Uid:\t0", "Gid:\t0");
        assertThat(output("one", "id -u")).isNotEqualTo(output("two", "id -u"));
    }

    @Test
    void aDaemonReadsItsDirectoryAndWritesOnlyToItsRunDirectory() throws Exception {
        Files.writeString(parent.resolve("secret"), "");
        SecretFile.ensurePrivateDirectory(parent.resolve("a b"));
        SecretFile.write(parent.resolve("a b/config"), "readable");
        assertThat(output("a b", "cat ../config && touch own && ls ../..")).isEqualTo("readablea b\n");
        assertThat(output("a b", "touch ../x /x /tmp/x /etc/x /usr/x").lines())
                .hasSize(5)
                .allMatch(line -> line.endsWith("Read-only file system"));
    }

    @Test
    void anotherAgentFindsAndStopsTheProcess() throws Exception {
        Process process = daemon("one").start(Path.of("/bin/sleep"), List.of("120"), Map.of());
        await().atMost(Duration.ofSeconds(30))
                .until(() -> process.info().command().orElse("").endsWith("sleep"));
        assertThat(daemon("one").processes()).containsExactly(process.toHandle());
        assertThat(daemon("two").processes()).isEmpty();
        daemon("one").remove();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(parent).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"kill -9 $$, 137", "exit 7, 7"})
    void theExitCodeIsKnownBeforeAProcessIsReaped(String end, int code) throws Exception {
        // The child ends once its parent has become a program that never reaps it.
        String script = "sh -c 'until grep -q sleep /proc/$PPID/comm; do sleep 0.1; done; " + end + "'";
        Process neglectful = new ProcessBuilder("sh", "-c", script + " & exec sleep 120").start();
        try {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(neglectful.children().map(ManagedDaemon::failureBeforeReaping))
                            .containsExactly(OptionalInt.of(code)));
            assertThat(ManagedDaemon.failureBeforeReaping(neglectful.toHandle()))
                    .isEmpty();
        } finally {
            neglectful.children().forEach(ProcessHandle::destroyForcibly);
            neglectful.destroyForcibly();
        }
    }

    private ManagedDaemon daemon(String name) {
        return new ManagedDaemon("test", parent.resolve(name));
    }

    private String output(String name, String script) throws Exception {
        assumeTrue(DaemonSandbox.isAvailable(), "the sandbox needs root");
        daemon(name).start(Path.of("/bin/sh"), List.of("-c", script), Map.of()).waitFor();
        return Files.readString(daemon(name).log());
    }
}
