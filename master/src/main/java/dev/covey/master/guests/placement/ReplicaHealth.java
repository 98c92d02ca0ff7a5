package dev.covey.master.guests.placement;

import dev.covey.model.EventSpec;
import dev.covey.model.NodePurpose;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.Type;
import dev.covey.model.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Says whether a volume has the replica that it should have. Covey never chooses another worker by itself, because the
 * user decides who gets the data.
 */
record ReplicaHealth(Resources resources, PlacedVolume volume) {
    /** The note about a worker that is drained. That is planned, and the replica stays current, so it is no fault. */
    static final String OUT_OF_SERVICE = "Its replica's worker is out of service, so nothing can fail over to it.";

    /** A volume is degraded from the loss of its replica until a replica has all its data again. */
    boolean isDegraded() {
        return problem().isPresent() || isRebuilding();
    }

    /** Returns why the volume cannot be replicated, with the command that repairs it. */
    Optional<String> problem() {
        return volume.replicaNode()
                .flatMap(this::problemOf)
                .map(cause ->
                        "Its replica's worker %s. For a new replica, run 'covey volume update --replicate-to NODE %s'."
                                .formatted(cause, ShellWords.lastArgument(volume.name())));
    }

    /** Returns what else a user should know about the replica. */
    Optional<String> note() {
        if (isRebuilding()) {
            return Optional.of("Its new replica is not complete yet.");
        }
        return worker().filter(node -> node.spec().availability() != NodeSpec.Availability.ACTIVE)
                .map(_ -> OUT_OF_SERVICE);
    }

    /** Returns the event for the change from the stored status to this one, if the change needs one. */
    Optional<EventSpec> event(VolumeStatus now) {
        String subject = volume.resource().key().toString();
        if (now.state() == VolumeStatus.State.READY
                && wasDegraded()
                && volume.replicaNode().isPresent()) {
            String text = "Volume '%s' has a replica again.".formatted(volume.name());
            return Optional.of(new EventSpec(EventSpec.Severity.NOTICE, "volume_recovered", subject, text));
        }
        // A lost worker has an alarm of its own, and may return.
        EventSpec.Severity severity = worker().isEmpty() ? EventSpec.Severity.ALARM : EventSpec.Severity.WARNING;
        return problem()
                .filter(now.why()::equals)
                .filter(why ->
                        !volume.resource().status().map(VolumeStatus::why).equals(Optional.of(why)))
                .map(why -> new EventSpec(
                        severity,
                        "volume_degraded",
                        subject,
                        "Volume '%s' is degraded. %s".formatted(volume.name(), why)));
    }

    private Optional<String> problemOf(String id) {
        Optional<Resource<NodeSpec, NodeStatus>> node = resources.get(Type.NODE, id);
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
        return volume.replicaNode().flatMap(id -> resources.get(Type.NODE, id));
    }

    private boolean isRebuilding() {
        return wasDegraded()
                && volume.replica(resources.view())
                        .filter(replica -> replica.dataFrom().isEmpty())
                        .isPresent();
    }

    private boolean wasDegraded() {
        return volume.resource()
                .status()
                .filter(status -> status.state() == VolumeStatus.State.DEGRADED)
                .isPresent();
    }
}
