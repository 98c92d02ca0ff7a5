package dev.covey.runtime.clustertime;

import java.time.Duration;
import java.time.Instant;

/**
 * A jump of the active master's wall clock that cluster time ignores.
 *
 * @param wall the wall clock time
 * @param kept cluster time, advanced by the monotonic clock
 * @param why the reason, in one sentence
 */
public record ClockJump(Instant wall, Instant kept, String why) {
    /** How far the wall clock is ahead of cluster time; negative if it is behind. */
    public Duration ahead() {
        return Duration.between(kept, wall);
    }
}
