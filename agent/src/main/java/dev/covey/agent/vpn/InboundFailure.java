package dev.covey.agent.vpn;

import dev.covey.runtime.task.ExponentialBackoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A failure to configure an inbound, with the exponential backoff for retrying it.
 *
 * @param retryAt monotonic nanoseconds
 */
record InboundFailure(String why, int earlierFailures, long retryAt) {

    static final ExponentialBackoff BACKOFF = new ExponentialBackoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    /** Returns the next failure; {@code before} is null for the first. */
    static InboundFailure after(@Nullable InboundFailure before, String why, long now) {
        int earlier = before == null ? 0 : before.earlierFailures + 1;
        return new InboundFailure(
                why, earlier, now + BACKOFF.withoutJitter(earlier).toNanos());
    }
}
