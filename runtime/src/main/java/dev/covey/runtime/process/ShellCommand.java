package dev.covey.runtime.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs an administrator's shell command with a clean environment and bounded time and output. Thread-safe; blocks.
 *
 * @param wrapper a command that runs the shell, such as {@code nsenter}; may be empty
 * @param timeout after which the command's process group is killed
 */
public record ShellCommand(List<String> wrapper, Duration timeout) {
    private static final int MAX_OUTPUT_BYTES = 1024;

    private static final int NOT_STARTED = 127;
    private static final int KILLED = 137;
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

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
        command.addAll(List.of("/bin/sh", "-c", "eval \"$COVEY_SCRIPT\""));
        try {
            ProgramResult result = ExternalProgram.of(command)
                    .directory(Path.of("/"))
                    .clearVariables()
                    .variables(environment)
                    .variables(Map.of("COVEY_SCRIPT", script, "PATH", PATH))
                    .keepLastBytes(MAX_OUTPUT_BYTES)
                    .run(TimeLimit.of(timeout));
            return new Result(result.exitCode(), printable(result.text()));
        } catch (ProgramTimeoutException e) {
            return new Result(
                    KILLED,
                    printable("%s\nKilled. The time limit is %d s.".formatted(e.output(), timeout.toSeconds())));
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return new Result(NOT_STARTED, String.valueOf(e.getMessage()));
        }
    }

    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\n]]", " ").strip();
    }
}
