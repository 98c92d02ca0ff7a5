package dev.covey.master.cluster.notifications;

import java.time.Instant;

/**
 * The stored position of a channel in the event log. Written before a message is sent, and after.
 *
 * @param delivered the key of the last event that was delivered or skipped
 * @param sending the key of the last event in the message that is being sent; empty for none
 * @param epoch the leader term in which that message was last sent
 * @param failures the number of consecutive failures
 * @param notBefore cluster time before which nothing is sent
 */
record NotificationCursor(String delivered, String sending, String epoch, int failures, Instant notBefore) {

    boolean isSending() {
        return !sending.isEmpty();
    }

    NotificationCursor sendingUpTo(String event, String currentEpoch) {
        return new NotificationCursor(delivered, event, currentEpoch, failures, notBefore);
    }

    NotificationCursor advanced(Instant nextMessageAt) {
        return new NotificationCursor(sending, "", "", 0, nextMessageAt);
    }

    NotificationCursor failed(Instant retryAt) {
        return new NotificationCursor(delivered, "", "", failures + 1, retryAt);
    }
}
