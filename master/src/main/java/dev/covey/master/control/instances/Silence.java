package dev.covey.master.control.instances;

import dev.covey.master.control.Liveness;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;

/**
 * Measures how long each worker has been silent in this leader term, because a stored state may
 * predate the last singleton lease. A worker that speaks and does not hear counts as silent: it is
 * confirmed nothing.
 *
 * @param now by the monotonic clock, read before what the store says
 */
record Silence(Liveness liveness, long now) {

    /** Retry interval for instances of a lost worker that could not be placed. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofMillis(1);

    /** Returns the time since the last contact, or since the leader term began. */
    private Duration of(String node) {
        return Duration.ofNanos(now - lastHeard(node));
    }

    /** When its present silence began, by the monotonic clock. */
    long lastHeard(String node) {
        return liveness.hearing(node).orElse(liveness.since());
    }

    /** Returns whether the worker has been in contact in this leader term. */
    boolean isBroken(String node) {
        return liveness.hearing(node).isPresent();
    }

    /** Returns whether the worker's singleton leases should no longer be renewed. */
    boolean isLong(String node) {
        return of(node).compareTo(SingletonTimeouts.WITHDRAWN) >= 0;
    }

    /** Returns whether the worker's singletons are guaranteed to have stopped. */
    boolean isOver(String node) {
        return of(node).compareTo(SingletonTimeouts.RESCHEDULED) >= 0;
    }

    /** Returns whether the worker has been silent for at least {@code time}. */
    boolean isFor(String node, Duration time) {
        return of(node).compareTo(time) >= 0;
    }

    /** Returns the delay until the next threshold if the worker stays silent. */
    Duration next(String node) {
        Duration silent = of(node);
        if (isOver(node)) {
            return AGAIN;
        }
        Duration next = isLong(node) ? SingletonTimeouts.RESCHEDULED : SingletonTimeouts.WITHDRAWN;
        return next.minus(silent).plus(SOON);
    }
}
