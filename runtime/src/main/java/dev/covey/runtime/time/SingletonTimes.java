package dev.covey.runtime.time;

import java.time.Duration;

/**
 * When a singleton ends on a worker that masters no longer confirm, and when they may start it
 * elsewhere. The worker counts from the moment it <em>sent</em> the last heartbeat that was
 * confirmed, masters from when they <em>received</em> the last one, which is later; a new active
 * master counts from its own claim, which is later still than all that the one before confirmed.
 * Both count by clocks that never step, and that may run at different rates:
 *
 * <pre>{@code DEAD × (1 + RATE_ERROR) / (1 - RATE_ERROR) < PLACED_ANEW}</pre>
 */
public final class SingletonTimes {

    /** Its worker asks it to end. */
    public static final Duration STOPPED = Duration.ofSeconds(8);

    /** Its worker kills it, if it has not ended. */
    public static final Duration KILLED = Duration.ofSeconds(10);

    /** It has ended on every worker that gets any processor time at all. */
    public static final Duration DEAD = Duration.ofSeconds(11);

    /**
     * Masters confirm it on its worker no longer, and say so in the database. Its time there is
     * over anyway by now; and only what can no longer be confirmed is placed again.
     */
    public static final Duration WITHDRAWN = Duration.ofSeconds(9);

    /** Masters may start it elsewhere. */
    public static final Duration PLACED_ANEW = Duration.ofSeconds(12);

    /** How much faster or slower than true time a machine's clock may run; real ones: 0.0005. */
    public static final double RATE_ERROR = 0.04;

    private SingletonTimes() {}
}
