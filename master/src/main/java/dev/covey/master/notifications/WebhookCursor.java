package dev.covey.master.notifications;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The stored position up to which events have been sent to the webhook. Written before a message is sent, and after.
 *
 * @param told the key of the last event that was, or need not be
 * @param telling the key of the event that is under way; empty for none
 * @param epoch in which it was last sent
 * @param failures of this event in a row
 * @param notBefore cluster time before which nothing is sent
 */
record WebhookCursor(String told, String telling, String epoch, int failures, Instant notBefore) {

    private static final List<Duration> PAUSES =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(30));

    boolean isUnderWay() {
        return !telling.isEmpty();
    }

    WebhookCursor telling(String event, String now) {
        return new WebhookCursor(told, event, now, failures, notBefore);
    }

    WebhookCursor taken(Instant now) {
        return new WebhookCursor(telling, "", "", 0, now);
    }

    WebhookCursor failed(Instant now) {
        Duration pause = PAUSES.get(Math.min(failures, PAUSES.size() - 1));
        return new WebhookCursor(told, "", "", failures + 1, now.plus(pause));
    }
}
