package dev.covey.runtime.time;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Provides monotonic and wall clock time, and can be replaced in tests. Thread-safe. */
public interface Clock extends InstantSource {

    /** Monotonic nanoseconds from an arbitrary origin; never steps, not comparable between nodes. */
    long nanos();

    /** The wall clock: may step at any moment. */
    @Override
    Instant instant();

    /** Returns whether an NTP client, such as chrony, keeps the wall clock right. */
    default boolean isSynchronized() {
        return false;
    }

    /** The monotonic time that has passed since an earlier {@link #nanos()}. */
    default Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }

    /** This machine's clocks. */
    static Clock system() {
        return new SystemClock();
    }
}
