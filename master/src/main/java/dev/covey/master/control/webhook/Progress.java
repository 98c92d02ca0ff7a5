package dev.covey.master.control.webhook;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The stored position up to which events have been sent to the webhook. Written before a message is
 * sent, and after.
 *
 * @param told the key of the last event that was, or need not be
 * @param telling the key of the event that is under way; empty for none
 * @param epoch in which it was last sent
 * @param failures of this event in a row
 * @param notBefore cluster time before which nothing is sent
 */
record Progress(String told, String telling, String epoch, int failures, Instant notBefore) {

    private static final List<Duration> PAUSES =
            List.of(
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(1),
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(30));

    boolean isUnderWay() {
        return !telling.isEmpty();
    }

    Progress telling(String event, String now) {
        return new Progress(told, event, now, failures, notBefore);
    }

    Progress taken(Instant now) {
        return new Progress(telling, "", "", 0, now);
    }

    Progress failed(Instant now) {
        Duration pause = PAUSES.get(Math.min(failures, PAUSES.size() - 1));
        return new Progress(told, "", "", failures + 1, now.plus(pause));
    }
}
