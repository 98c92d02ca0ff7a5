package dev.covey.master.cluster.status;

import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.quorum.QuorumView;
import java.util.List;
import java.util.Optional;

/** Health information about the active master that is not in the store. Safe for use by many threads. */
public interface LeaderHealth {
    /** Returns the current state of the Raft group. */
    QuorumView quorum();

    /** Returns the latest metrics of each connected node. */
    List<NodeMetrics> metrics();

    /** Returns the jump of the active master's clock that cluster time is ignoring, if any. */
    Optional<ClockJump> jump();
}
