package dev.covey.agent.platform.time;

import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Estimates cluster time on an agent: the time last received from a master, advanced by the monotonic clock. Jumps of
 * the local wall clock do not affect it. Thread-safe.
 */
public final class ClusterTimeEstimate {

    /** Cluster time and local wall-clock time at one instant, in milliseconds since 1970, for persisting. */
    public record Mark(long clusterMillis, long wallMillis) {}

    private static final long STEP_MILLIS = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Clock clock;
    private long atNanos;
    private long millis;
    private boolean known;
    private int stepsBack;
    private boolean reported;
    private Runnable onStep = () -> {};

    /** Creates an estimate that is unknown until {@link #synchronize} or {@link #resume} is called. */
    public ClusterTimeEstimate(Clock clock) {
        this.clock = clock;
    }

    /**
     * Resumes from a saved mark after a restart, adding the wall-clock time since then. It never goes back before the
     * mark, and does not count a long gap unless NTP confirms the clock.
     */
    public synchronized void resume(Mark mark) {
        reported = false;
        long passed = clock.instant().toEpochMilli() - mark.wallMillis;
        boolean plausible = passed <= ClusterTime.MAX_UNCONFIRMED_JUMP.toMillis() || clock.isSynchronized();
        set(mark.clusterMillis + (plausible ? Math.max(0, passed) : 0));
    }

    /** Sets the time that a master has just sent; zero is ignored. */
    public synchronized void synchronize(long clusterMillis) {
        if (clusterMillis <= 0) {
            return;
        }
        long step = known ? clusterMillis - millis() : 0;
        if (step < -STEP_MILLIS) {
            stepsBack++;
        }
        set(clusterMillis);
        reported = true;
        if (Math.abs(step) > STEP_MILLIS) {
            onStep.run();
        }
    }

    /** Sets what to call when a master moves the estimate. It must not block. */
    public synchronized void onStep(Runnable listener) {
        onStep = listener;
    }

    /** Returns the estimate if a master has sent the time within {@code maxAge}. */
    public synchronized Optional<Instant> recent(Duration maxAge) {
        return reported && clock.since(atNanos).compareTo(maxAge) <= 0
                ? Optional.of(Instant.ofEpochMilli(millis()))
                : Optional.empty();
    }

    private void set(long now) {
        millis = now;
        atNanos = clock.nanos();
        known = true;
    }

    /** Returns milliseconds since 1970; 0 while unknown, so that nothing expires. */
    public synchronized long millis() {
        return known ? millis + (clock.nanos() - atNanos) / NANOS_PER_MILLI : 0;
    }

    /** Returns how often a master has moved the estimate back. Expiries must then be checked again. */
    public synchronized int stepsBack() {
        return stepsBack;
    }

    /** Returns a mark to persist. */
    public synchronized Mark mark() {
        return new Mark(millis(), clock.instant().toEpochMilli());
    }
}
