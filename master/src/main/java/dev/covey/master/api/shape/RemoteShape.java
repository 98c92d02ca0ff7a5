package dev.covey.master.api.shape;

import dev.covey.master.fleet.Outlook;
import dev.covey.master.fleet.Sight;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ClusterStatus.State;
import dev.covey.model.RemoteCluster;
import dev.covey.model.json.Json;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Shows a linked cluster: what it said of itself, and how old that is. */
final class RemoteShape {

    private RemoteShape() {}

    static void of(ObjectNode shape, RemoteCluster remote, Optional<Outlook> outlook) {
        Optional<Sight> last = outlook.flatMap(Outlook::last);
        Optional<Outlook.Away> away = outlook.flatMap(Outlook::away);
        shape.set("status", Json.tree(status(remote, last, away)));
        shape.set("counts", Json.tree(last.map(Sight::counts).orElse(Sight.Counts.NONE)));
        ObjectNode link = shape.putObject("link");
        Shapes.texts(link, "addresses", remote.addresses().stream().map(String::valueOf).toList());
        link.put("reached", last.isPresent() && away.isEmpty());
        link.put("seenAt", last.map(sight -> sight.at().toString()).orElse(null));
        link.put("awaySince", away.map(a -> a.since().toString()).orElse(null));
    }

    private static ClusterStatus status(
            RemoteCluster remote, Optional<Sight> last, Optional<Outlook.Away> away) {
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
