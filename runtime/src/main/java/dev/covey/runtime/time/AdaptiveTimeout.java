package dev.covey.runtime.time;

import java.time.Duration;

/**
 * A timeout that adapts to a slow peer or machine. It is twice the longest delay of the last five minutes. Times are
 * monotonic nanoseconds. Thread-safe.
 */
public final class AdaptiveTimeout {

    private static final Duration MEMORY = Duration.ofMinutes(5);

    private long longest;
    private long recordedAt;

    /** Notes how long an answer took that did arrive. */
    public synchronized void record(Duration delay, long now) {
        if (delay.toNanos() >= remembered(now)) {
            longest = delay.toNanos();
            recordedAt = now;
        }
    }

    /** Returns the timeout, which is between {@code min} and {@code max}. */
    public synchronized Duration between(Duration min, Duration max, long now) {
        return Duration.ofNanos(Math.clamp(2 * remembered(now), min.toNanos(), max.toNanos()));
    }

    private long remembered(long now) {
        return now - recordedAt > MEMORY.toNanos() ? 0 : longest;
    }
}
