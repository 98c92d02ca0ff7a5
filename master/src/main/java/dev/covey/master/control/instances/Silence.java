package dev.covey.master.control.instances;

import dev.covey.master.control.Liveness;
import dev.covey.runtime.time.SingletonTimes;
import java.time.Duration;

/**
 * How long workers have been silent, by this reign's own ears: what the store says of them may be
 * the opinion of a master before this one, which has confirmed a singleton since. A worker that
 * speaks and does not hear counts as silent: it is confirmed nothing.
 *
 * @param now by the monotonic clock, read before what the store says
 */
record Silence(Liveness liveness, long now) {

    /** How often room is looked for where nothing tells that there is some. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofMillis(1);

    /** A master that has just begun has heard nobody yet: it counts from then. */
    private Duration of(String node) {
        return Duration.ofNanos(now - lastHeard(node));
    }

    /** When its present silence began, by the monotonic clock. */
    long lastHeard(String node) {
        return liveness.hearing(node).orElse(liveness.since());
    }

    /** It has been heard from since this reign began. */
    boolean isBroken(String node) {
        return liveness.hearing(node).isPresent();
    }

    /** Its singletons are confirmed no longer. */
    boolean isLong(String node) {
        return of(node).compareTo(SingletonTimes.WITHDRAWN) >= 0;
    }

    /** Nothing that had to end there runs there any more. */
    boolean isOver(String node) {
        return of(node).compareTo(SingletonTimes.PLACED_ANEW) >= 0;
    }

    /** It has been silent for so long. */
    boolean isFor(String node, Duration time) {
        return of(node).compareTo(time) >= 0;
    }

    /** When one of these may be so next, if nothing is heard before. */
    Duration next(String node) {
        Duration silent = of(node);
        if (isOver(node)) {
            return AGAIN;
        }
        Duration next = isLong(node) ? SingletonTimes.PLACED_ANEW : SingletonTimes.WITHDRAWN;
        return next.minus(silent).plus(SOON);
    }
}
