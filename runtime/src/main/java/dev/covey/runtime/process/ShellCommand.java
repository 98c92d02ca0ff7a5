package dev.covey.runtime.process;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs an administrator's shell command with a clean environment and bounded time and output. Thread-safe; blocks.
 *
 * @param wrapper a command that runs the shell, such as {@code nsenter}; may be empty
 * @param timeout after which the command's process group is killed
 */
public record ShellCommand(List<String> wrapper, Duration timeout) {
    private static final int MAX_OUTPUT_BYTES = 1024;
    private static final long POLL_MILLIS = 20;
    private static final int NOT_STARTED = 127;
    private static final int KILLED = 137;

    /**
     * How a command ended.
     *
     * @param output the last KiB of both streams, without control characters except line breaks
     */
    public record Result(int exitCode, String output) {}

    /** Runs a script with {@code /bin/sh} in the root directory. */
    public Result run(String script, Map<String, String> environment) throws InterruptedException {
        List<String> command = new ArrayList<>(wrapper);
        // Other users can read the arguments of a process, but not its environment.
        command.addAll(List.of(
                "timeout",
                "-s",
                "KILL",
                String.valueOf(timeout.toSeconds()),
                "/bin/sh",
                "-c",
                "eval \"$COVEY_SCRIPT\""));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("COVEY_SCRIPT", script);
        builder.environment().put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        try {
            return await(builder.start());
        } catch (IOException e) {
            return new Result(NOT_STARTED, String.valueOf(e.getMessage()));
        }
    }

    /** Never blocks on the pipe, because a daemon that the command started may keep it open. */
    private Result await(Process process) throws IOException, InterruptedException {
        try (InputStream output = process.getInputStream()) {
            ByteArrayOutputStream tail = new ByteArrayOutputStream();
            boolean ended = false;
            while (!ended) {
                ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                tail.writeBytes(output.readNBytes(output.available()));
                byte[] all = tail.toByteArray();
                int kept = Math.min(all.length, MAX_OUTPUT_BYTES);
                tail.reset();
                tail.write(all, all.length - kept, kept);
            }
            String text = tail.toString(StandardCharsets.UTF_8).replaceAll("[\\p{Cc}&&[^\n]]", " ");
            String note = process.exitValue() == KILLED
                    ? "\nKilled. The time limit is %d s.".formatted(timeout.toSeconds())
                    : "";
            return new Result(process.exitValue(), (text + note).strip());
        } finally {
            process.destroy();
        }
    }
}
