package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code covey completion} command; its scripts call back into Covey for candidates. */
@Command(name = "completion", description = "Prints a shell completion script.")
public final class CompletionCommand implements Runnable {

    private static final List<String> SHELLS = List.of("bash", "zsh", "fish");

    @Spec
    @Nullable
    CommandSpec spec;

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "Shell: bash (default), zsh or fish.")
    String shell = "bash";

    @Override
    public void run() {
        if (!SHELLS.contains(shell)) {
            throw new CliException(ExitCode.USAGE, "Unknown shell '" + shell + "'. Choose bash, zsh or fish.");
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        String file = "completion." + shell;
        try (InputStream in = CompletionCommand.class.getResourceAsStream(file)) {
            byte[] script = Objects.requireNonNull(in).readAllBytes();
            out.print(new String(script, StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Command(name = "next", hidden = true, description = "Prints completion candidates for the shell scripts.")
    void next(
            @Parameters(
                            paramLabel = "WORD",
                            arity = "0..*",
                            description = "Words typed so far. The last one is incomplete.")
                    @Nullable
                    List<String> words) {
        CommandSpec own = Objects.requireNonNull(spec);
        PrintWriter out = own.commandLine().getOut();
        CompletionParser so = new CompletionParser(own.root(), words == null ? List.of("") : words);
        so.candidates().stream().filter(c -> c.startsWith(so.last())).forEach(out::println);
        out.flush();
    }
}
