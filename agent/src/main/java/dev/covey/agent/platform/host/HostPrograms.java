package dev.covey.agent.platform.host;

import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs short-lived system tools such as {@code ip}, {@code nft} and {@code wg}.
 *
 * @param path the directories to search, in the format of {@code PATH}
 * @param limit applies to each command
 * @param storageLimit takes its place in {@link #forStorage}
 */
public record HostPrograms(String path, TimeLimit limit, TimeLimit storageLimit) {

    /** These tools take milliseconds, but several seconds on a machine that is starved or emulated. */
    private static final TimeLimit USUAL_LIMIT = TimeLimit.of(Duration.ofSeconds(30));

    /** One system call, such as an unmount, may have to write gigabytes from the page cache. */
    public static final TimeLimit STORAGE_LIMIT = TimeLimit.withoutProgress(Duration.ofMinutes(10));

    /** System tools are often installed outside the PATH. */
    private static final List<String> SBIN_DIRECTORIES = List.of("/usr/sbin", "/sbin");

    /** Gives each command 30 seconds. */
    public HostPrograms(String path) {
        this(path, USUAL_LIMIT, STORAGE_LIMIT);
    }

    /** Returns the same programs with another time limit. */
    public HostPrograms within(TimeLimit other) {
        return new HostPrograms(path, other, storageLimit);
    }

    /** Returns the same programs for work on disks and for copies, which may run for as long as they make progress. */
    public HostPrograms forStorage() {
        return within(storageLimit);
    }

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
     * @throws IOException with a message for users, if the program is missing, fails or passes its time limit
     */
    public String output(String... command) throws IOException {
        return pipe("", command);
    }

    /** Like {@link #output}, with standard input. */
    public String pipe(String input, String... command) throws IOException {
        if (find(command[0]).isEmpty()) {
            throw new IOException("The program %s is not installed on this worker.".formatted(command[0]));
        }
        ProgramResult result = run(input, command);
        if (!result.succeeded()) {
            throw new IOException("%s failed: %s".formatted(command[0], result.text()));
        }
        return result.text();
    }

    /** Runs a command and returns whether it succeeded. */
    public boolean tryRun(String... command) {
        try {
            return run("", command).succeeded();
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a command whose exit code the caller interprets. Throws if it passes its time limit. */
    public ProgramResult run(String input, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command));
        find(command[0]).ifPresent(program -> all.set(0, program.toString()));
        return ExternalProgram.of(all)
                .input(input.getBytes(StandardCharsets.UTF_8))
                .run(limit);
    }

    /** Starts a program whose input and output are streams of data. It writes its errors to a file. */
    public RunningProgram start(Path errors, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command));
        find(command[0]).ifPresent(program -> all.set(0, program.toString()));
        return ExternalProgram.of(all)
                .errorsTo(ProcessBuilder.Redirect.to(errors.toFile()))
                .start(limit);
    }
}
