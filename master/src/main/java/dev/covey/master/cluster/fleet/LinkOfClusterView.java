package dev.covey.master.cluster.fleet;

import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.RemoteCluster;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The connection to a linked cluster as the API returns it. */
public record LinkOfClusterView(
        List<String> addresses, boolean reached, Optional<Instant> seenAt, Optional<Instant> awaySince) {
    /** Builds the view from the last poll, if there was one. */
    public static LinkOfClusterView of(RemoteCluster remote, Optional<LinkedClusterHealth> health) {
        Optional<LinkedClusterSnapshot> last = health.flatMap(LinkedClusterHealth::last);
        Optional<LinkedClusterHealth.Away> away = health.flatMap(LinkedClusterHealth::away);
        return new LinkOfClusterView(
                remote.masters().stream().map(String::valueOf).toList(),
                last.isPresent() && away.isEmpty(),
                last.map(LinkedClusterSnapshot::at),
                away.map(LinkedClusterHealth.Away::since));
    }

    /** Returns the status to show for a linked cluster. */
    public static ClusterStatus status(RemoteCluster remote, Optional<LinkedClusterHealth> health) {
        Optional<LinkedClusterSnapshot> last = health.flatMap(LinkedClusterHealth::last);
        Optional<LinkedClusterHealth.Away> away = health.flatMap(LinkedClusterHealth::away);
        if (remote.archived()) {
            return new ClusterStatus(State.ARCHIVED, "The cluster is unlinked and runs independently.", List.of());
        }
        if (away.isPresent()) {
            return new ClusterStatus(
                    State.DEGRADED,
                    "Unreachable since %s. %s"
                            .formatted(
                                    away.get().since().truncatedTo(ChronoUnit.SECONDS),
                                    away.get().why()),
                    List.of());
        }
        return last.map(LinkedClusterSnapshot::status)
                .orElseGet(() ->
                        new ClusterStatus(State.PROVISIONING, "The cluster has not been checked yet.", List.of()));
    }
}
