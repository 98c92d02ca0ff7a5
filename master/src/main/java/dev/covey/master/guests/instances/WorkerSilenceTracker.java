package dev.covey.master.guests.instances;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;

/**
 * Measures how long each worker has been silent in this leader term, because a stored state may predate the last
 * singleton lease. A worker that speaks and does not hear counts as silent: it is confirmed nothing.
 *
 * @param now by the monotonic clock, read before what the store says
 */
record WorkerSilenceTracker(NodeLiveness liveness, long now) {

    /** Retry interval for instances of a lost worker that could not be placed. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofMillis(1);

    /** Returns the time since the last contact, or since the leader term began. */
    private Duration of(String node) {
        return Duration.ofNanos(now - lastHeard(node));
    }

    /** When its present silence began, by the monotonic clock. */
    long lastHeard(String node) {
        return liveness.lastTwoWayContact(node).orElse(liveness.since());
    }

    /** Returns whether the worker has been in contact in this leader term. */
    boolean wasHeard(String node) {
        return liveness.lastTwoWayContact(node).isPresent();
    }

    /** Returns whether the worker's singleton leases should no longer be renewed. */
    boolean isLeaseRevoked(String node) {
        return of(node).compareTo(SingletonTimeouts.WITHDRAWN) >= 0;
    }

    /** Returns whether the worker's singletons are guaranteed to have stopped. */
    boolean isLeaseExpired(String node) {
        return of(node).compareTo(SingletonTimeouts.RESCHEDULED) >= 0;
    }

    /** Returns whether the worker has been silent for at least {@code time}. */
    boolean isSilentFor(String node, Duration time) {
        return of(node).compareTo(time) >= 0;
    }

    /** Returns the delay until the next threshold if the worker stays silent. */
    Duration next(String node) {
        Duration silent = of(node);
        if (isLeaseExpired(node)) {
            return AGAIN;
        }
        Duration next = isLeaseRevoked(node) ? SingletonTimeouts.RESCHEDULED : SingletonTimeouts.WITHDRAWN;
        return next.minus(silent).plus(SOON);
    }
}
