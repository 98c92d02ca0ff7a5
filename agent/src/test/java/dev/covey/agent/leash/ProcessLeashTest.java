package dev.covey.agent.leash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.host.BootClock;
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

final class ProcessLeashTest {

    private static final String CONTAINER = "c3".repeat(32);
    private static final Duration BOUND = Duration.ofSeconds(30);

    @TempDir Path root;
    private final BootClock clock = new BootClock(Path.of("/proc/uptime"));

    private ProcessLeash leash(List<String> launcher) throws IOException {
        return new ProcessLeash(root.resolve("node/leash"), root, clock, launcher);
    }

    private Optional<ProcessHandle> process() {
        return ProcessHandle.allProcesses()
                .filter(
                        process ->
                                process.info()
                                        .commandLine()
                                        .filter(line -> line.contains(root + "/node/leash"))
                                        .isPresent())
                .findFirst();
    }

    @Test
    void itRunsWhileItHoldsSomethingAndOutlivesTheAgent() throws IOException {
        ProcessLeash leash = leash(ProcessLeash.DETACHED);
        assertThat(process()).isEmpty();
        leash.tie("a", CONTAINER);
        long process = process().orElseThrow().pid();
        long until = clock.getAsLong() + Duration.ofSeconds(8).toNanos();
        leash.permit(Map.of("a", until));
        ProcessLeash next = leash(ProcessLeash.DETACHED);
        assertThat(next.permitted()).as("what an agent before was permitted").containsKey("a");
        next.tie("a", CONTAINER);
        assertThat(process().orElseThrow().pid()).isEqualTo(process);
        next.holdOnly(Set.of());
        await().atMost(BOUND).until(() -> process().isEmpty());
        await().atMost(BOUND).until(() -> Files.notExists(root.resolve("node")));
    }

    @Test
    void oneThatDiedIsStartedAgainWithinASecondOrTwo() throws IOException {
        ProcessLeash leash = leash(ProcessLeash.DETACHED);
        leash.tie("a", CONTAINER);
        assertThat(process().orElseThrow().destroyForcibly()).isTrue();
        await().atMost(BOUND).until(() -> process().isEmpty());
        await().atMost(BOUND)
                .until(
                        () -> {
                            leash.tie("a", CONTAINER);
                            return process().isPresent();
                        });
        leash.holdOnly(Set.of());
        await().atMost(BOUND).until(() -> process().isEmpty());
    }

    @Test
    void withoutItsProcessNothingIsHeld() throws IOException {
        assertThatThrownBy(() -> leash(List.of("true")).tie("a", CONTAINER))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not running");
    }
}
