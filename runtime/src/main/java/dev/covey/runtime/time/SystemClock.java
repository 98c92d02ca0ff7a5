package dev.covey.runtime.time;

import java.time.Instant;

/** The production {@link Clock}, backed by the operating system's clocks. */
final class SystemClock implements Clock {

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Instant instant() {
        return Instant.now();
    }

    @Override
    public boolean isSynchronized() {
        return NtpStatus.isSynchronized(instant());
    }
}
