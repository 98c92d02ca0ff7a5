package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import java.util.List;
import picocli.CommandLine.Option;

/** Asks before a deploy takes something from somebody else. {@code --yes} does not answer this question. */
public final class TakeOverOption {
    private static final String FLAG = "--take-over";

    @Option(
            names = FLAG,
            description =
                    "Let a project take over what it has not created, what was deployed from another place, or what runs under Compose on a worker.")
    boolean given;

    /** Shows what a deploy takes over, and throws unless the user agrees. */
    public void ask(GlobalOptions options, List<String> takeovers) {
        takeovers.forEach(takeover -> options.output().note("! " + CellFormatter.safe(takeover)));
        if (!given) {
            ConfirmOption.askOrRequire(FLAG, "Deploy with this takeover");
        }
    }
}
