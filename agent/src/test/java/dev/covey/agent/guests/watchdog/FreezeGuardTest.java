package dev.covey.agent.guests.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file stands for the freeze. The acceptance tests kill the agent, and freeze real disks. */
final class FreezeGuardTest {
    private final TaskRunner tasks = new TaskRunner("test");
    private Path frozen;

    @BeforeEach
    void begin(@TempDir Path directory) {
        frozen = directory.resolve("it's $(frozen)");
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    private FreezeGuard start(String lastFreezingCommand) throws IOException {
        return FreezeGuard.start(
                HostPrograms.system(),
                List.of(List.of("touch", frozen.toString()), List.of(lastFreezingCommand)),
                List.of(List.of("false"), List.of("rm", frozen.toString())),
                tasks);
    }

    @Test
    void closingTheGuardLeavesThawingToTheAgent() throws IOException {
        start("true").close();
        assertThat(frozen).exists();
    }

    @Test
    void aMissingAgentHeartbeatEndsTheFreezeAndFailsTheSnapshot() throws IOException {
        FreezeGuard guard = start("true");
        assertThat(frozen).exists();
        tasks.close();
        await().atMost(Duration.ofMinutes(1)).until(() -> !Files.exists(frozen));
        assertThatThrownBy(guard::close).hasMessageContaining("resumed early");
    }

    @Test
    void aFreezeThatFailsHalfwayIsUndone() {
        assertThatThrownBy(() -> start("no-such-program")).hasMessageContaining("no-such-program");
        assertThat(frozen).doesNotExist();
    }
}
