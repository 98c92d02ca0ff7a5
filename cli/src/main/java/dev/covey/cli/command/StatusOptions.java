package dev.covey.cli.command;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of the commands that work on every node, with or without quorum. */
public final class StatusOptions {

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Time to wait for each master, up to 1m. Defaults to 1s, and grows to 9s for" + " slow ones.")
    String timeout = "1s";

    /** How long to wait for each master; between a second and a minute. */
    public Duration timeout() {
        return Duration.ofSeconds(Math.clamp(ApiRequests.parseDuration(timeout).toSeconds(), 1, 60));
    }

    /** Examines the cluster from this machine's node; empty if the command is about another. */
    public Optional<StatusReport> examine(GlobalOptions options) {
        Duration wait = timeout();
        return options.statusSource().map(source -> source.examine(options.dataDirectory(), wait));
    }
}
