package dev.covey.master.cluster;

import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.quorum.QuorumView;
import java.util.Optional;

/**
 * Health information about the active master that is not in the store. Safe for use by many
 * threads.
 */
public interface LeaderHealth {
    /** Returns the current state of the Raft group. */
    QuorumView quorum();

    /** Returns the jump of the active master's clock that cluster time is ignoring, if any. */
    Optional<ClockJump> jump();
}
