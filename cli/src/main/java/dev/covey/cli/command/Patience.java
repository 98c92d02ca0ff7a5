package dev.covey.cli.command;

import dev.covey.cli.client.EventStream;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The {@code --wait} and {@code --timeout} options of long-running commands. */
final class Patience {

    private static final int MOST_TRIES = 30;

    @Option(
            names = "--wait",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Wait for completion (default), or return immediately.")
    boolean wait = true;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Maximum time to wait, such as 10m. Defaults to 1h.")
    String timeout = "1h";

    /**
     * Watches a list and returns the first matching item, starting with existing items.
     *
     * @param late the error message on timeout
     */
    JsonNode first(
            Connection connection,
            InstantSource clock,
            String list,
            Predicate<JsonNode> wanted,
            String late) {
        Instant end = clock.instant().plus(Api.span(timeout));
        for (int tries = 0; tries < MOST_TRIES && clock.instant().isBefore(end); tries++) {
            try (EventStream events =
                    new EventStream(connection.client().events(Api.of(list) + "?watch=true"))) {
                var event = events.next(() -> clock.instant().isBefore(end));
                while (event.isPresent()) {
                    if (wanted.test(event.get().item())) {
                        return event.get().item();
                    }
                    event = events.next(() -> clock.instant().isBefore(end));
                }
            } catch (IOException e) {
                connection.output().note("The event stream was interrupted; reconnecting.");
            }
        }
        if (!clock.instant().isBefore(end)) {
            throw new Refusal(ExitCode.UNKNOWN, late);
        }
        throw new Refusal(ExitCode.UNAVAILABLE, "The event stream keeps disconnecting.");
    }
}
