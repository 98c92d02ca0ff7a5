package dev.covey.wire.link;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Estimates a network link's round-trip time and share of late responses from its heartbeats. Times are monotonic
 * nanoseconds. Not thread-safe.
 */
final class RoundTripEstimator {

    /** Weight of the newest round trip: RFC 6298, 2.3. */
    private static final double NEWEST = 1.0 / 8;

    /** Weight of the newest heartbeat in the late share, which covers about the last hundred. */
    private static final double NEWEST_LATE = 1.0 / 100;

    private record Beat(long number, long at) {}

    private final Supplier<Duration> minTimeout;
    private final Deque<Beat> open = new ArrayDeque<>();
    private long last;
    private double roundTrip;
    private double late;

    /**
     * Creates an estimator.
     *
     * @param least the minimum time before a response is overdue
     */
    RoundTripEstimator(Supplier<Duration> least) {
        this.minTimeout = least;
    }

    /** Records a sent heartbeat and returns its number. */
    long recordSent(long now) {
        open.add(new Beat(++last, now));
        return last;
    }

    /** Records the response to a heartbeat and to all earlier ones, since a network link's stream preserves order. */
    void answered(long number, long now) {
        while (!open.isEmpty() && open.getFirst().number <= number) {
            long took = now - open.removeFirst().at;
            late += NEWEST_LATE * ((took > limit() ? 1 : 0) - late);
            roundTrip = roundTrip == 0 ? took : roundTrip + NEWEST * (took - roundTrip);
        }
    }

    /** Returns the age of the oldest unanswered heartbeat in nanoseconds. */
    long silence(long now) {
        return open.isEmpty() ? 0 : now - open.getFirst().at;
    }

    /** Returns whether a response is overdue. */
    boolean isSilent(long now) {
        return silence(now) > limit();
    }

    private long limit() {
        return Math.max(minTimeout.get().toNanos(), (long) (4 * roundTrip));
    }

    /** Returns the smoothed round-trip time; zero before the first response. */
    Duration roundTrip() {
        return Duration.ofNanos((long) roundTrip);
    }

    /** Returns the share of heartbeats that were answered late or never, 0-1. */
    double late(long now) {
        return isSilent(now) ? 1 : late;
    }
}
