package dev.covey.cli.command.elastic;

import picocli.CommandLine.Option;

/** The options of the {@code logs} subcommands. */
final class ClusterLogOptions {
    static final int MAX_LINES = 100_000;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines, also those of instances that start later.")
    boolean follow;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many of each instance's last lines (default: ${DEFAULT-VALUE}).")
    int lines;
}
