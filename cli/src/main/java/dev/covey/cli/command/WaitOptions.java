package dev.covey.cli.command;

import dev.covey.cli.client.CommandWaiter;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --wait} and {@code --timeout} options of long-running commands. */
public final class WaitOptions {

    @Option(
            names = "--wait",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Wait for completion (default), or return immediately.")
    public boolean wait = true;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Maximum time to wait, such as 10m. Defaults to 1h, and to 7d for upgrades and reboots.")
    @Nullable
    String timeout;

    private String defaultTimeout = "1h";

    /** Lengthens the default for work that goes from node to node, and has a time limit for each. */
    void expectAllNodes() {
        defaultTimeout = "7d";
    }

    /** Returns the timeout as the user has written it, such as {@code 10m}. */
    public String timeout() {
        return Objects.requireNonNullElse(timeout, defaultTimeout);
    }

    /** Returns the waiter with this timeout. */
    public CommandWaiter waiter(GlobalOptions options, InstantSource clock) {
        return new CommandWaiter(clock, ApiRequests.parseDuration(timeout()), options.output()::note);
    }
}
