package dev.covey.agent.guests.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.BootClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessWatchdogTest {

    private static final String CONTAINER = "c3".repeat(32);
    private static final Duration BOUND = Duration.ofSeconds(30);

    @TempDir
    Path root;

    private final BootClock clock = new BootClock(Path.of("/proc/uptime"));

    private ProcessWatchdog watchdog(List<String> launcher) throws IOException {
        return new ProcessWatchdog(root.resolve("node/watchdog"), root, clock, launcher, List.of("true"));
    }

    private Optional<ProcessHandle> process() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> line.contains(root + "/node/watchdog"))
                        .isPresent())
                .findFirst();
    }

    @Test
    void theWatchdogRunsWhileItWatchesAContainerAndOutlivesTheAgent() throws IOException {
        ProcessWatchdog watchdog = watchdog(ProcessWatchdog.DETACHED);
        assertThat(process()).isEmpty();
        watchdog.watch("a", CONTAINER);
        long process = process().orElseThrow().pid();
        long until = clock.getAsLong() + Duration.ofSeconds(8).toNanos();
        watchdog.updateLeases(Map.of("a", until));
        ProcessWatchdog next = watchdog(ProcessWatchdog.DETACHED);
        assertThat(next.leaseDeadlines())
                .as("what an agent before was permitted")
                .containsKey("a");
        next.watch("a", CONTAINER);
        assertThat(process().orElseThrow().pid()).isEqualTo(process);
        next.unwatch(Set.of("a"));
        await().atMost(BOUND).until(() -> process().isEmpty());
        await().atMost(BOUND).until(() -> Files.notExists(root.resolve("node")));
    }

    @Test
    void aKilledWatchdogIsRestarted() throws IOException {
        ProcessWatchdog watchdog = watchdog(ProcessWatchdog.DETACHED);
        watchdog.watch("a", CONTAINER);
        assertThat(process().orElseThrow().destroyForcibly()).isTrue();
        await().atMost(BOUND).until(() -> process().isEmpty());
        await().atMost(BOUND).until(() -> {
            watchdog.watch("a", CONTAINER);
            return process().isPresent();
        });
        watchdog.unwatch(Set.of("a"));
        await().atMost(BOUND).until(() -> process().isEmpty());
    }

    @Test
    void watchingFailsIfTheWatchdogDoesNotRun() throws IOException {
        assertThatThrownBy(() -> watchdog(List.of("true")).watch("a", CONTAINER))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not running");
    }
}
