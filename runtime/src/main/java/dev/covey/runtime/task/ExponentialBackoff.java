package dev.covey.runtime.task;

import dev.covey.runtime.ids.IdGenerator;
import java.time.Duration;

/**
 * Computes retry delays that double after each failure, minus up to 50 % random jitter.
 *
 * @param first the initial delay
 * @param longest the maximum delay
 */
public record ExponentialBackoff(Duration first, Duration longest) {
    private static final int MAX_DOUBLINGS = 30;

    /**
     * Returns the delay after a failure.
     *
     * @param before number of consecutive earlier failures
     */
    public Duration after(int before, IdGenerator ids) {
        long most = withoutJitter(before).toNanos();
        return Duration.ofNanos(most - ids.below(most / 2));
    }

    /** Like {@link #after}, for a single retrier, or a delay that must be the same each time it is computed. */
    public Duration withoutJitter(int before) {
        Duration doubled = first.multipliedBy(1L << Math.clamp(before, 0, MAX_DOUBLINGS));
        return doubled.compareTo(longest) < 0 ? doubled : longest;
    }
}
