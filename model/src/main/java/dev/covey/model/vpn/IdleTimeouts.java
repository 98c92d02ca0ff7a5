package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import java.util.stream.IntStream;

/**
 * The idle time-outs that an inbound can have, in seconds. Xray reads time-outs only when it starts, so it starts with
 * all of these, and a change needs no restart.
 */
public final class IdleTimeouts {

    public static final int DEFAULT = 600;
    public static final int MIN = 10;
    public static final int MAX = 86_400;

    private IdleTimeouts() {}

    /** Returns them in ascending order. */
    public static IntStream all() {
        return IntStream.iterate(MIN, seconds -> seconds <= MAX, seconds -> seconds + step(seconds));
    }

    /** Refuses any other number with a {@link Problem}. */
    public static void check(int seconds) {
        FieldChecks.require(
                seconds >= MIN && seconds <= MAX && seconds % step(seconds) == 0,
                "idleTimeoutSeconds",
                "must be a multiple of 10 seconds up to 2 minutes, whole minutes up to 2 hours, or whole hours up to 24.");
    }

    private static int step(int seconds) {
        return seconds < 120 ? 10 : seconds < 7200 ? 60 : 3600;
    }
}
