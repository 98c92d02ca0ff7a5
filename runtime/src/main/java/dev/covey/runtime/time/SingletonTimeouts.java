package dev.covey.runtime.time;

import dev.covey.model.cluster.FailoverSettings;
import java.time.Duration;

/**
 * The timeouts that keep a singleton instance from running twice when its worker is partitioned. The worker counts from
 * when it <em>sent</em> the last acknowledged heartbeat. Masters count from when they <em>received</em> the last
 * heartbeat, which is later. A new active master counts from its claim, which is later still. Both use monotonic
 * clocks, whose rates may differ by {@link #RATE_ERROR} each.
 *
 * @param lease when the worker asks the singleton to stop
 */
public record SingletonTimeouts(Duration lease) {

    /** How long after its lease the worker kills a singleton that is still running. */
    public static final Duration KILL_DELAY = Duration.ofSeconds(2);

    /** How long after its lease a singleton has stopped on any worker that gets CPU time at all. */
    public static final Duration STOP_MARGIN = Duration.ofSeconds(3);

    /** The lease that the stand-in for a dead agent gets. No recorded lease is shorter, so the masters wait for it. */
    public static final Duration STAND_IN_LEASE = Duration.ofMillis(FailoverSettings.MIN_LEASE_MILLIS);

    /** How much faster or slower than true time a machine's clock may run; real ones: 0.0005. */
    public static final double RATE_ERROR = 0.04;

    /**
     * Returns when masters stop renewing the already expired lease and record that in the database, which must precede
     * rescheduling.
     */
    public Duration withdrawn() {
        return lease.plusSeconds(1);
    }

    /** Returns when masters may start the singleton on another worker, in whole seconds. */
    public Duration rescheduled() {
        double millis = lease.plus(STOP_MARGIN).toMillis() * (1 + RATE_ERROR) / (1 - RATE_ERROR);
        return Duration.ofSeconds((long) (millis / 1000) + 1);
    }
}
