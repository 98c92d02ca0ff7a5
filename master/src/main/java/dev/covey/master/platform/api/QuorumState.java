package dev.covey.master.platform.api;

import dev.covey.model.cluster.ClusterStatus;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides for all API responses whether the cluster has quorum. A stored status cannot report lost quorum, because
 * nothing can be written without quorum.
 *
 * @param confirmed false if a majority was asked for this answer and did not confirm it
 */
public record QuorumState(QuorumView view, boolean confirmed) {

    /** Whether a majority follows a leader. */
    public boolean ok() {
        return confirmed && view.leader().isPresent() && view.tolerance(_ -> "").quorate();
    }

    /** The leader's node id; empty without quorum, even if this member still knows one. */
    public Optional<String> leader() {
        return view.leader().filter(_ -> ok());
    }

    /** Returns the node ids of the voters that the leader cannot reach. */
    public List<String> silentVoters() {
        return view.voters().stream()
                .filter(member -> !view.isReachable(member))
                .map(QuorumMember::node)
                .toList();
    }

    /** Corrects a stored status by what is known now; {@code names} maps node ids to names. */
    public ClusterStatus correct(ClusterStatus stored, UnaryOperator<String> names) {
        if (!ok()) {
            return new ClusterStatus(
                    ClusterStatus.State.UNAVAILABLE,
                    "This master has no quorum, so it cannot accept changes.",
                    List.of());
        }
        // The stored count may be seconds old, and must not contradict the rest of the response.
        List<String> warnings = Stream.concat(
                        view.tolerance(_ -> "").warning().stream(),
                        stored.warnings().stream().filter(warning -> !FaultTolerance.isWarning(warning)))
                .toList();
        if (stored.state() != ClusterStatus.State.ACTIVE || silentVoters().isEmpty()) {
            return new ClusterStatus(stored.state(), stored.why(), warnings);
        }
        String why = "The vote of '%s' is missing."
                .formatted(names.apply(silentVoters().getFirst()));
        return new ClusterStatus(ClusterStatus.State.DEGRADED, why, warnings);
    }
}
