package dev.covey.agent.cluster.files;

import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running {@code covey-fs} process. It unmounts when its standard input closes, so the mount ends with this process
 * even after SIGKILL. Thread-safe.
 */
public final class ConfigMount implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigMount.class);
    private static final Duration MOUNT_TIMEOUT = Duration.ofMinutes(1);

    private final Process process;

    /**
     * Mounts the files and returns once they are visible.
     *
     * @param program the command that starts {@code covey-fs}, with its options
     * @throws IOException with the reason if mounting fails
     */
    public ConfigMount(List<String> program, Path socket, Path mountPoint) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.add(socket.toAbsolutePath().toString());
        command.add(mountPoint.toAbsolutePath().toString());
        process = ExternalProgram.of(command).startService();
        String line;
        try (var _ = new Deadline(MOUNT_TIMEOUT, process.toHandle()::destroyForcibly)) {
            line = process.inputReader().readLine();
        }
        if (!"mounted".equals(line)) {
            close();
            throw new IOException(Objects.requireNonNullElse(line, "covey-fs has exited"));
        }
    }

    /** Logs the program's messages until the mount ends, and returns its exit code. */
    public int await() throws InterruptedException {
        process.inputReader().lines().forEach(line -> LOG.warn("covey-fs: {}", line));
        return process.waitFor();
    }

    /** Unmounts. Files that are still open return errors. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(3, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            process.destroy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
