package dev.covey.cli.command;

import dev.covey.model.FieldChecks;
import picocli.CommandLine.Option;

/** The option that limits a log, such as the events, to its newest entries. */
public final class TailOption {

    private static final int MOST = 1_000_000;

    @Option(
            names = {"-n", "--last"},
            paramLabel = "N",
            description = "Show only the newest N entries. Defaults to 1000.")
    int items = 1000;

    public int items() {
        FieldChecks.range("--last", items, 1, MOST);
        return items;
    }
}
