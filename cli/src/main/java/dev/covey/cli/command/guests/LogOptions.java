package dev.covey.cli.command.guests;

import picocli.CommandLine.Option;

/** Which part of an instance's log is shown. */
final class LogOptions {
    @Option(
            names = {"-f", "--follow"},
            description = "Goes on with what it says now.")
    boolean follow;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many lines at most (default: ${DEFAULT-VALUE}).")
    int lines;

    @Option(names = "--failed", description = "The log of its last failure, even if it now runs on another worker.")
    boolean failed;

    String query() {
        return "?lines=" + lines + "&follow=" + follow + (failed ? "&failed=true" : "");
    }
}
