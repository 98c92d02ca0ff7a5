package dev.covey.agent.guests.watchdog;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.Deadline;
import dev.covey.runtime.task.TaskRunner;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A separate process that thaws or resumes a guest if the agent cannot. The guard acts at once when the agent dies, and
 * after five seconds when the agent is stopped or hangs. Normally the agent thaws the guest itself and then closes the
 * guard. For one thread.
 */
public final class FreezeGuard implements Closeable {
    private static final Duration MAX_SILENCE = Duration.ofSeconds(5);
    private static final long HEARTBEAT_MILLIS = 500;
    private static final long EXIT_TIMEOUT_SECONDS = 30;
    private static final String USUAL_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

    private final Process process;
    private boolean closed;
    private boolean leavesThawing;

    private FreezeGuard(Process process) {
        this.process = process;
    }

    /**
     * Starts a guard and returns when the guest is frozen. The guard runs the freezing commands itself, so that it
     * never thaws before they have ended.
     *
     * @param programs finds the commands, and limits the time of those that freeze
     * @param freeze the commands that freeze; none if the caller does that next
     * @param thaw the commands that undo any part of the freeze
     * @throws IOException if the guard cannot start or a command fails; nothing stays frozen then
     */
    public static FreezeGuard start(
            HostPrograms programs, List<List<String>> freeze, List<List<String>> thaw, TaskRunner tasks)
            throws IOException {
        List<String> command = List.of(
                "/bin/sh",
                "-c",
                script(),
                "covey-freeze-guard",
                String.valueOf(MAX_SILENCE.toSeconds()),
                join(freeze, " && "),
                join(thaw, "; "));
        String path = programs.path().isEmpty() ? USUAL_PATH : programs.path() + ":" + USUAL_PATH;
        FreezeGuard guard = new FreezeGuard(
                ExternalProgram.of(DetachedCommand.of("freeze-guard", command, DetachedCommand.OUTLASTS_SHUTDOWN))
                        .variables(Map.of("PATH", path))
                        .startService());
        tasks.executeHeavy(guard::sendHeartbeats);
        List<String> output = new ArrayList<>();
        // Only the command that hangs is killed. The guard then thaws what is frozen already.
        try (var _ = new Deadline(
                        programs.storageLimit().time(),
                        () -> guard.process.descendants().forEach(ProcessHandle::destroyForcibly));
                var lines = guard.process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals("frozen")) {
                    return guard;
                }
                output.add(line);
            }
        }
        throw new IOException("Cannot freeze the instance's disks: %s failed or hung. %s"
                .formatted(
                        freeze.stream()
                                .findFirst()
                                .map(words -> String.join(" ", words))
                                .orElse("sh"),
                        String.join(" ", output))
                .strip());
    }

    private static String script() throws IOException {
        try (InputStream in = FreezeGuard.class.getResourceAsStream("freeze-guard.sh")) {
            if (in == null) {
                throw new IOException("The installation is damaged: freeze-guard.sh is missing.");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String join(List<List<String>> commands, String separator) {
        return Stream.concat(Stream.of(":"), commands.stream().map(FreezeGuard::quote))
                .collect(Collectors.joining(separator));
    }

    private static String quote(List<String> command) {
        return command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** Has the guard thaw when it is closed, because the agent has failed to. */
    public void leaveThawing() {
        leavesThawing = true;
    }

    private void sendHeartbeats() {
        try {
            while (!process.waitFor(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS)) {
                send("");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void send(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            // The guard has ended, and its exit code says why.
        }
    }

    /**
     * Ends the guard. An interrupted thread may have failed to thaw, so the guard then does it.
     *
     * @throws IOException if the guard has ended the freeze, so that what was copied is invalid
     */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (OutputStream _ = process.getOutputStream()) {
            if (!leavesThawing && !Thread.currentThread().isInterrupted()) {
                send("done");
            }
        } catch (IOException e) {
            // The guard has ended, and its exit code says why.
        }
        try {
            if (!process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("Covey stalled on the worker for over %d s, so the instance was resumed early."
                        .formatted(MAX_SILENCE.toSeconds()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("This worker is shutting down.");
        }
    }
}
