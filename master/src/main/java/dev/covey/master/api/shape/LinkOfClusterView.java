package dev.covey.master.api.shape;

import dev.covey.master.fleet.Outlook;
import dev.covey.master.fleet.Sight;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ClusterStatus.State;
import dev.covey.model.RemoteCluster;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The connection to a linked cluster as the API returns it. */
public record LinkOfClusterView(
        List<String> addresses,
        boolean reached,
        Optional<Instant> seenAt,
        Optional<Instant> awaySince) {
    /** Builds the view from the last poll, if there was one. */
    public static LinkOfClusterView of(RemoteCluster remote, Optional<Outlook> health) {
        Optional<Sight> last = health.flatMap(Outlook::last);
        Optional<Outlook.Away> away = health.flatMap(Outlook::away);
        return new LinkOfClusterView(
                remote.addresses().stream().map(String::valueOf).toList(),
                last.isPresent() && away.isEmpty(),
                last.map(Sight::at),
                away.map(Outlook.Away::since));
    }

    /** Returns the status to show for a linked cluster. */
    public static ClusterStatus status(RemoteCluster remote, Optional<Outlook> health) {
        Optional<Sight> last = health.flatMap(Outlook::last);
        Optional<Outlook.Away> away = health.flatMap(Outlook::away);
        if (remote.archived()) {
            return new ClusterStatus(
                    State.ARCHIVED, "The cluster is unlinked and runs independently.", List.of());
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
        return last.map(Sight::status)
                .orElseGet(
                        () ->
                                new ClusterStatus(
                                        State.PROVISIONING,
                                        "The cluster has not been checked yet.",
                                        List.of()));
    }
}
