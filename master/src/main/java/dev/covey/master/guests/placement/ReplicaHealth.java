package dev.covey.master.guests.placement;

import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Says whether a volume has the replica that it should have. Covey chooses another worker by itself only for a
 * protected instance.
 *
 * @param error of the last replication; empty if it succeeded
 * @param lagging whether the replica has been behind for too long
 */
record ReplicaHealth(Resources resources, PlacedVolume volume, String error, boolean lagging) {
    /** The note about a worker that is drained. That is planned, and the replica stays current, so it is no fault. */
    private static final String OUT_OF_SERVICE =
            "Its replica's worker is out of service, so nothing can fail over to it.";

    static final String INCOMPLETE = "Its new replica is not complete yet.";

    /** The note that replaces the error of a replication to a worker that has announced its absence. */
    private static final String RESTARTING = "Its replica's worker is restarting.";

    /** Judges a replica. It is behind if it is incomplete, or older than the limit on data loss and two intervals. */
    static ReplicaHealth of(ReconcileContext context, PlacedVolume volume, String error, ReplicaLagTracker tracker) {
        Resources resources = context.untrackedResources();
        boolean behind = volume.replica(resources.view())
                .map(replica -> replica.dataFrom()
                        .map(at -> at.plus(maxAge(volume)).isBefore(context.time()))
                        .orElse(true))
                .orElse(false);
        boolean bothReady = isReady(resources, volume.location().node())
                && volume.replicaNode().filter(node -> isReady(resources, node)).isPresent();
        boolean lasted = tracker.hasLasted(volume.id(), behind && bothReady, context.nanos());
        return new ReplicaHealth(resources, volume, error, lasted || (behind && wasDegraded(volume)));
    }

    private static Duration maxAge(PlacedVolume volume) {
        VolumeSpec.Replication replication = volume.spec().replication().orElseThrow();
        return Collections.max(List.of(replication.maxLoss(), Duration.ofMinutes(2L * replication.everyMinutes())));
    }

    private static boolean isReady(Resources resources, String node) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }

    /** A volume is degraded from the loss of its replica until a replica has all its data again. */
    boolean isDegraded() {
        return problem().isPresent() || lagging;
    }

    /** Returns what a user should know about the replica of a volume that is in order itself. */
    Optional<String> why() {
        boolean restarting =
                worker().flatMap(Resource::status).flatMap(NodeStatus::absence).isPresent();
        String cause = restarting && !error.isEmpty() ? RESTARTING : error;
        if (problem().isPresent()) {
            return problem();
        }
        if (lagging) {
            return Optional.of((lag() + " " + cause).strip());
        }
        return cause.isEmpty() ? note() : Optional.of(cause);
    }

    private String lag() {
        return isComplete()
                ? "Its replica is more than %d min old, so nothing fails over to it by itself."
                        .formatted(maxAge(volume).toMinutes())
                : INCOMPLETE;
    }

    /** Returns why the volume cannot be replicated, with the command that repairs it. */
    private Optional<String> problem() {
        return volume.replicaNode()
                .flatMap(this::problemOf)
                .map(cause ->
                        "Its replica's worker %s. Replicate it to another ('covey volume update --replicate-to NODE %s')."
                                .formatted(cause, ShellWords.lastArgument(volume.name())));
    }

    private Optional<String> note() {
        return worker().filter(node -> node.spec().availability() != NodeSpec.Availability.ACTIVE)
                .map(_ -> OUT_OF_SERVICE);
    }

    private Optional<String> problemOf(String id) {
        Optional<Resource<NodeSpec, NodeStatus>> node = resources.get(CoreKinds.NODE, id);
        if (node.isEmpty()) {
            return Optional.of("was removed");
        }
        if (!node.get().spec().serves(NodePurpose.INSTANCES)) {
            return Optional.of("no longer serves instances");
        }
        return node.get()
                .status()
                .filter(status -> status.state() == NodeStatus.State.LOST)
                .map(_ -> "is lost");
    }

    private Optional<Resource<NodeSpec, NodeStatus>> worker() {
        return volume.replicaNode().flatMap(id -> resources.get(CoreKinds.NODE, id));
    }

    private boolean isComplete() {
        return volume.replica(resources.view())
                .flatMap(VolumeStatus.Replica::dataFrom)
                .isPresent();
    }

    private static boolean wasDegraded(PlacedVolume volume) {
        return volume.resource()
                .status()
                .filter(status -> status.state() == VolumeStatus.State.DEGRADED && !status.lacksOnlySpace())
                .isPresent();
    }
}
