package dev.covey.master.cluster.notifications;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored position of one receiver in a log. Written before a message is sent, and after.
 *
 * @param delivered the key of the last event that was delivered or skipped
 * @param sending the key of the last event in the message that is being sent; empty for none
 * @param epoch the leader term in which that message was last sent
 * @param failures the number of consecutive failures
 * @param error why the last attempt failed; empty if it did not
 * @param notBefore cluster time before which nothing is sent
 * @param deliveredAt when the receiver last accepted a message
 * @param generation of the receiver's settings when a message was last sent
 */
@StoredAt("e/CHANNEL/")
record NotificationCursor(
        String delivered,
        String sending,
        String epoch,
        int failures,
        String error,
        Instant notBefore,
        Optional<Instant> deliveredAt,
        Optional<Long> generation) {
    static NotificationCursor after(String event, Instant now) {
        return new NotificationCursor(event, "", "", 0, "", now, Optional.empty(), Optional.empty());
    }

    static Optional<NotificationCursor> of(StoreView view, String row) {
        return view.get(row).map(stored -> stored.decode(NotificationCursor.class));
    }

    boolean isSending() {
        return !sending.isEmpty();
    }

    /**
     * Returns when the next message may be sent. A change of the receiver, such as a corrected URL, ends a back-off.
     */
    Instant dueAt(long receiverGeneration) {
        return failures > 0 && !generation.equals(Optional.of(receiverGeneration)) ? Instant.EPOCH : notBefore;
    }

    NotificationCursor sendingUpTo(String event, String currentEpoch, long receiverGeneration) {
        return new NotificationCursor(
                delivered,
                event,
                currentEpoch,
                failures,
                error,
                notBefore,
                deliveredAt,
                Optional.of(receiverGeneration));
    }

    NotificationCursor accepted(Instant now, Duration pause) {
        return new NotificationCursor(sending, "", "", 0, "", now.plus(pause), Optional.of(now), generation);
    }

    NotificationCursor skipped(Instant now) {
        return new NotificationCursor(sending, "", "", 0, "", now, deliveredAt, generation);
    }

    NotificationCursor failed(String why, Instant retryAt) {
        return new NotificationCursor(delivered, "", "", failures + 1, why, retryAt, deliveredAt, generation);
    }

    NotificationCursor postponed(String why, Instant retryAt) {
        return new NotificationCursor(delivered, "", "", failures, why, retryAt, deliveredAt, generation);
    }
}
