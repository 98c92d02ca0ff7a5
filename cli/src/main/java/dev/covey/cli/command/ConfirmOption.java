package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.io.Console;
import java.util.List;
import picocli.CommandLine.Option;

/** Asks the user to confirm a destructive command. Without a terminal, it requires {@code --yes}. */
public final class ConfirmOption {

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation.")
    public boolean yes;

    /** Says on the terminal what the command does, if the user is about to be asked. */
    void explain(String sentence) {
        if (!yes) {
            UserTerminal.find().ifPresent(console -> console.printf("%s%n", sentence));
        }
    }

    /** Returns a client that asks before it confirms a write that the API marks as destroying data. */
    public ApiClient client(GlobalOptions options) {
        return options.client().confirmingWith(losses -> askToDestroy(options, losses));
    }

    /** Shows what the API says will be lost, and throws unless the user agrees. */
    public void askToDestroy(GlobalOptions options, List<String> losses) {
        if (!yes) {
            options.output().warnOfLosses(losses);
            ask("Accept the consequences");
        }
    }

    /** Asks for confirmation and throws unless the user agrees. */
    public void ask(String what) {
        if (!yes) {
            askOrRequire("--yes", what);
        }
    }

    /** Asks on the terminal, and throws unless the user agrees. Without a terminal, it names the option that agrees. */
    public static void askOrRequire(String option, String what) {
        Console console = UserTerminal.find()
                .orElseThrow(
                        () -> new CliException(ExitCode.USAGE, "Add %s to confirm this: %s.".formatted(option, what)));
        String answer = console.readLine("%s? [y/N] ", what);
        if (answer == null || !answer.strip().equalsIgnoreCase("y")) {
            throw new CliException(ExitCode.FAILED, "Nothing was done.");
        }
    }
}
