package dev.covey.runtime.time;

import java.time.Duration;

/**
 * The lease timeouts that keep a singleton instance from running twice when its worker is partitioned. The worker
 * counts from when it <em>sent</em> the last acknowledged heartbeat. Masters count from when they <em>received</em> the
 * last one, which is later; a new active master counts from its claim, which is later still. Both use monotonic clocks,
 * whose rates may differ: {@link #DEAD} × (1 + {@link #RATE_ERROR}) / (1 - {@link #RATE_ERROR}) must be less than
 * {@link #RESCHEDULED}.
 */
public final class SingletonTimeouts {

    /** When the worker asks the singleton to stop. */
    public static final Duration STOPPED = Duration.ofSeconds(8);

    /** When the worker kills the singleton if it is still running. */
    public static final Duration KILLED = Duration.ofSeconds(10);

    /** When the singleton has stopped on any worker that gets CPU time at all. */
    public static final Duration DEAD = Duration.ofSeconds(11);

    /**
     * When masters stop renewing the already expired lease and record that in the database, which must precede
     * rescheduling.
     */
    public static final Duration WITHDRAWN = Duration.ofSeconds(9);

    /** When masters may start the singleton on another worker. */
    public static final Duration RESCHEDULED = Duration.ofSeconds(12);

    /** How much faster or slower than true time a machine's clock may run; real ones: 0.0005. */
    public static final double RATE_ERROR = 0.04;

    private SingletonTimeouts() {}
}
