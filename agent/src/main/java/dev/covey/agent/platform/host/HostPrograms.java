package dev.covey.agent.platform.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs short-lived system tools such as {@code ip}, {@code nft} and {@code wg}.
 *
 * @param path the directories to search, in the format of {@code PATH}
 */
public record HostPrograms(String path) {

    private static final int MAX_OUTPUT_BYTES = 8 << 20;
    private static final long WITHIN_SECONDS = 10;

    /** System tools are often installed outside the PATH. */
    private static final List<String> SBIN_DIRECTORIES = List.of("/usr/sbin", "/sbin");

    /** Returns the programs on this process's {@code PATH}. */
    public static HostPrograms system() {
        return new HostPrograms(System.getenv().getOrDefault("PATH", ""));
    }

    /** Returns whether this process runs as root, which most of these programs need. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Returns the path of a program, given by its name or absolute path, if it is installed. */
    public Optional<Path> find(String name) {
        return Stream.concat(Stream.of(path.split(":", -1)), SBIN_DIRECTORIES.stream())
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory).resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a command to its end and returns its output.
     *
     * @throws IOException with a message for users, if the program is missing or fails
     */
    public String output(String... command) throws IOException {
        return pipe("", command);
    }

    /** Like {@link #output}, with standard input. */
    public String pipe(String input, String... command) throws IOException {
        if (find(command[0]).isEmpty()) {
            throw new IOException("The program %s is not installed on this worker.".formatted(command[0]));
        }
        RunResult result = run(input, command);
        if (result.code() != 0) {
            throw new IOException("%s failed: %s".formatted(command[0], result.text()));
        }
        return result.text();
    }

    /** Runs a command and returns whether it succeeded. */
    public boolean tryRun(String... command) {
        try {
            return run("", command).code() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private record RunResult(int code, String text) {}

    private RunResult run(String input, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command));
        find(command[0]).ifPresent(program -> all.set(0, program.toString()));
        Process process = new ProcessBuilder(all).redirectErrorStream(true).start();
        try (OutputStream to = process.getOutputStream()) {
            to.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The program did not read all input; its output says why.
        }
        try {
            byte[] printed = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES);
            if (!process.waitFor(WITHIN_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("timed out");
            }
            return new RunResult(process.exitValue(), new String(printed, StandardCharsets.UTF_8).strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
