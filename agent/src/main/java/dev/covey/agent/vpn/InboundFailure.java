package dev.covey.agent.vpn;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A failure to configure an inbound, with the exponential backoff for retrying it.
 *
 * @param retryAt monotonic nanoseconds
 */
record InboundFailure(String why, Duration pause, long retryAt) {

    static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Returns the next failure; {@code before} is null for the first. */
    static InboundFailure after(@Nullable InboundFailure before, String why, long now) {
        Duration pause = before == null ? FIRST_PAUSE : before.pause.multipliedBy(2);
        if (pause.compareTo(MAX_PAUSE) > 0) {
            pause = MAX_PAUSE;
        }
        return new InboundFailure(why, pause, now + pause.toNanos());
    }
}
