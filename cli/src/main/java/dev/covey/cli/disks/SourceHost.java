package dev.covey.cli.disks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machine that has a disk: this one, or one that the user's own ssh reaches without asking. Blocks.
 *
 * @param destination as ssh(1) takes it; absent for this machine
 */
public record SourceHost(Optional<String> destination) {

    /** This machine. */
    public static final SourceHost LOCAL = new SourceHost(Optional.empty());

    /** Mapping a large image takes long without any output. */
    private static final TimeLimit LIMIT = TimeLimit.of(Duration.ofHours(1));

    /** Rejects a destination that ssh would take for an option. */
    public SourceHost {
        if (destination.filter(name -> !name.matches("[^-\\s]\\S*")).isPresent()) {
            throw new CliException(ExitCode.USAGE, "The host must look like root@pve1 or ssh://root@pve1:2222.");
        }
    }

    /** Prepares a shell script. Over SSH, the options come before the destination. */
    ExternalProgram script(String script, String... sshOptions) {
        if (destination.isEmpty()) {
            return ExternalProgram.of("sh", "-c", script);
        }
        List<String> ssh = new ArrayList<>(List.of(
                "ssh", "-T", "-o", "BatchMode=yes", "-o", "ExitOnForwardFailure=yes", "-o", "ServerAliveInterval=30"));
        ssh.addAll(List.of(sshOptions));
        ssh.addAll(List.of(destination.get(), "sh -c " + quoted(script)));
        return ExternalProgram.of(ssh);
    }

    /** Runs a program and returns its output, or throws with its error message. */
    String output(String... command) {
        StringBuilder all = new StringBuilder();
        eachLine(line -> all.append(line).append('\n'), command);
        return all.toString().strip();
    }

    /** Runs a program and passes its output on, or throws with its error message. */
    void eachLine(Consumer<String> lines, String... command) {
        try {
            Path errors = Files.createTempFile("covey", ".errors");
            try (RunningProgram program = script(
                            Stream.of(command).map(SourceHost::quoted).collect(Collectors.joining(" ")))
                    .errorsTo(ProcessBuilder.Redirect.to(errors.toFile()))
                    .start(LIMIT)) {
                program.input().close();
                new BufferedReader(new InputStreamReader(program.output(), UTF_8))
                        .lines()
                        .forEach(lines);
                if (program.awaitExit() != 0) {
                    throw failure(command[0], errors);
                }
            } finally {
                Files.delete(errors);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot run %s: %s".formatted(command[0], e.getMessage()));
        }
    }

    /** Explains the failure of a program, from the file with its error messages. */
    CliException failure(String program, Path errors) throws IOException {
        String why;
        try (InputStream in = Files.newInputStream(errors)) {
            why = CellFormatter.safe(
                    new String(in.readNBytes(1000), UTF_8).strip().replaceAll("\\s+", " "));
        }
        String advice = why.contains("Failed to get") && why.contains("lock")
                ? " Shut its virtual machine down first."
                : why.contains(program + ": not found") && program.startsWith("qemu")
                        ? " Install the package qemu-utils."
                        : "";
        return new CliException(
                ExitCode.FAILED,
                "%s has failed on %s: %s%s"
                        .formatted(
                                program,
                                destination.orElse("this machine"),
                                why.matches(".*[.?]") ? why : why + ".",
                                advice));
    }

    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
