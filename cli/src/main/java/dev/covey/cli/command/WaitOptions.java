package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.EventStreamReader;
import dev.covey.cli.client.ExitCode;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The {@code --wait} and {@code --timeout} options of long-running commands. */
public final class WaitOptions {

    private static final int MAX_TRIES = 30;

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
            description = "Maximum time to wait, such as 10m. Defaults to 1h.")
    public String timeout = "1h";

    /**
     * Watches a list and returns the first matching item, starting with existing items.
     *
     * @param late the error message on timeout
     */
    public <T> T awaitFirst(
            GlobalOptions options,
            InstantSource clock,
            String list,
            Function<JsonNode, T> view,
            Predicate<T> wanted,
            String late) {
        Instant end = clock.instant().plus(ApiRequests.parseDuration(timeout));
        for (int tries = 0; tries < MAX_TRIES && clock.instant().isBefore(end); tries++) {
            try (EventStreamReader events =
                    new EventStreamReader(options.client().events(ApiRequests.of(list) + "?watch=true"))) {
                var event = events.next(() -> clock.instant().isBefore(end));
                while (event.isPresent()) {
                    T item = view.apply(event.get().item());
                    if (wanted.test(item)) {
                        return item;
                    }
                    event = events.next(() -> clock.instant().isBefore(end));
                }
            } catch (IOException e) {
                options.output().note("The event stream was interrupted; reconnecting.");
            } catch (CliException e) {
                // What the command has started goes on, so it must not report that nothing was changed.
                throw tries > 0 && e.exit() == ExitCode.UNAVAILABLE
                        ? new CliException(
                                ExitCode.UNKNOWN, e.getMessage() + " The work may go on; see 'covey operations'.")
                        : e;
            }
        }
        if (!clock.instant().isBefore(end)) {
            throw new CliException(ExitCode.UNKNOWN, late);
        }
        throw new CliException(ExitCode.UNAVAILABLE, "The event stream keeps disconnecting.");
    }
}
