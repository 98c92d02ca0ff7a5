package dev.covey.master.guests.placement;

import dev.covey.model.DisplayNames;
import dev.covey.model.EventSpec;
import dev.covey.model.InstanceClass;
import dev.covey.model.NodeStatus;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.VolumeSpec;
import dev.covey.model.VolumeStatus;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Plans the status of volumes during one pass of the instances controller, so that an instance and its volumes change
 * workers in the same transaction. For one thread.
 */
public final class VolumeStatusPlanner {

    private final Resources resources;
    private final ReconcileContext context;
    private final TransactionBuilder builder;
    private final Set<String> planned = new HashSet<>();

    /** Creates a planner that adds its changes to {@code builder}. */
    public VolumeStatusPlanner(Resources resources, ReconcileContext context, TransactionBuilder builder) {
        this.resources = resources;
        this.context = context;
        this.builder = builder;
    }

    /**
     * Puts an instance's volumes on its worker.
     *
     * @param migrated the copies that a migration has just handed over, by volume id
     */
    public void follow(WorkerInstanceSpec instance, String node, Map<String, String> migrated) {
        for (PlacedVolume volume : PlacedVolume.attachedTo(resources, instance)) {
            VolumeStatus.Location location = volume.location();
            String copy = migrated.get(volume.id());
            if (copy != null) {
                write(volume.at(location.movedTo(node, copy)));
            } else if (location.node().equals(node)) {
                write(volume);
            } else if (volume.isShared() || !location.provisioned()) {
                write(volume.at(location.movedTo(node, location.copy())));
            } else {
                failOver(volume, node);
            }
        }
    }

    /** Plans the volumes that follow no instance, while there is room in the transaction. */
    public void planOthers(BooleanSupplier hasRoom) {
        for (Resource<VolumeSpec, VolumeStatus> resource : resources.list(Type.VOLUME)) {
            if (!planned.contains(resource.id()) && hasRoom.getAsBoolean()) {
                PlacedVolume volume = PlacedVolume.of(resources, resource);
                if (volume.spec().deleting() && isErased(volume)) {
                    builder.delete(resource);
                } else if (isAbandoned(volume.spec())) {
                    volume.delete(builder);
                } else {
                    write(volume);
                }
            }
        }
    }

    /** The operation that was filling the volume ended without cleaning up, with its master. */
    private boolean isAbandoned(VolumeSpec volume) {
        return !volume.filling().isEmpty()
                && !volume.deleting()
                && resources
                        .get(Type.OPERATION, volume.filling())
                        .map(operation -> operation
                                .status()
                                .filter(status -> status.state().ended())
                                .isPresent())
                        .orElse(true);
    }

    private boolean isErased(PlacedVolume volume) {
        return resources.get(Type.NODE, volume.location().node()).isEmpty()
                || report(volume)
                        .filter(report -> report.state() == ReportedState.DELETED)
                        .isPresent();
    }

    /**
     * Promotes the replica. The lost worker's copy has the newest writes and the snapshots, so it becomes a volume of
     * its own instead of being overwritten.
     */
    private void failOver(PlacedVolume volume, String node) {
        Optional<Instant> dataFrom = volume.replica(resources.view())
                .filter(replica -> replica.node().equals(node))
                .flatMap(VolumeStatus.Replica::dataFrom);
        if (dataFrom.isEmpty()) {
            write(volume); // the worker then waits for the volume instead of starting without it
            return;
        }
        VolumeStatus.Location old = volume.location();
        String id = context.id("before failover " + volume.id());
        String name = "%s-before-failover-%s"
                .formatted(DisplayNames.prefix(volume.name(), 36), id.substring(id.length() - 8));
        VolumeSpec kept = VolumeSpec.of(
                        volume.spec().bytes(), volume.spec().pool(), new VolumeSpec.Origin(old.node(), "", old.copy()))
                .withSnapshots(volume.snapshots().stream()
                        .map(each -> new VolumeSpec.VolumeSnapshot(each.id(), each.name(), each.at(), each.bytes(), 0))
                        .toList());
        builder.create(ResourceMeta.first(id, name, context.time()), kept);
        write(
                volume.at(new VolumeStatus.Location(
                        node, volume.replicaCopy(), true, false, old.node(), old.failovers() + 1)),
                Optional.of(new VolumeStatus.Failover(context.time(), dataFrom.get())));
        String text =
                "Volume '%s' continues from its replica of %s. Later writes are in volume '%s', on the lost worker."
                        .formatted(volume.name(), dataFrom.get().truncatedTo(ChronoUnit.SECONDS), name);
        context.event(
                builder,
                new EventSpec(
                        EventSpec.Severity.WARNING,
                        "volume_failover",
                        volume.resource().key().toString(),
                        text));
    }

    private void write(PlacedVolume volume) {
        write(volume, volume.resource().status().flatMap(VolumeStatus::failover));
    }

    private void write(PlacedVolume before, Optional<VolumeStatus.Failover> failover) {
        planned.add(before.id());
        Optional<ObservedVolume> report = report(before);
        VolumeStatus.Location old = before.location();
        boolean provisioned = old.provisioned()
                || report.filter(each -> each.state() == ReportedState.ACTIVE).isPresent();
        PlacedVolume volume = before.at(new VolumeStatus.Location(
                old.node(), old.copy(), provisioned, isReleased(before), old.previousNode(), old.failovers()));
        VolumeStatus.State state = state(volume, report);
        VolumeStatus status = new VolumeStatus(
                state,
                why(volume, state, report),
                report.map(ObservedVolume::generation).orElse(0L),
                volume.location(),
                volume.replica(resources.view()),
                failover);
        if (!volume.resource().status().equals(Optional.of(status))) {
            builder.status(volume.resource().key(), status);
            warnOfNewProblem(volume, status, report);
            new ReplicaHealth(resources, volume).event(status).ifPresent(event -> context.event(builder, event));
        }
    }

    private void warnOfNewProblem(PlacedVolume volume, VolumeStatus now, Optional<ObservedVolume> report) {
        boolean failing = report.filter(each -> each.state() != ReportedState.PREPARING
                        && !each.why().isEmpty()
                        && each.why().equals(now.why()))
                .isPresent();
        boolean known = volume.resource()
                .status()
                .filter(old -> old.state() == now.state()
                        && !old.why().isEmpty()
                        && !old.why().equals(ReplicaHealth.OUT_OF_SERVICE))
                .isPresent();
        if (failing && !known) {
            context.event(
                    builder,
                    new EventSpec(
                            EventSpec.Severity.WARNING,
                            "volume_failed",
                            volume.resource().key().toString(),
                            "Volume '%s': %s".formatted(volume.name(), now.why())));
        }
    }

    /** A shared volume may change workers once its worker has seen it detached and closed it. */
    private boolean isReleased(PlacedVolume volume) {
        if (!volume.isShared() || !volume.spec().filling().isEmpty()) {
            return false;
        }
        if (!volume.spec().instance().isEmpty()) {
            return volume.location().released()
                    && resources
                            .get(Type.INSTANCE, volume.spec().instance())
                            .flatMap(Resource::status)
                            .filter(status -> !status.node().isEmpty())
                            .isEmpty();
        }
        return resources.get(Type.NODE, volume.location().node()).isEmpty()
                || report(volume)
                        .filter(each -> each.state() == ReportedState.ACTIVE
                                && !each.open()
                                && each.generation() == volume.resource().meta().generation())
                        .isPresent();
    }

    private Optional<ObservedVolume> report(PlacedVolume volume) {
        return ObservedVolume.of(
                resources.view(),
                ObservedVolume.PREFIX + volume.id(),
                volume.location().node(),
                volume.location().copy());
    }

    private VolumeStatus.State state(PlacedVolume volume, Optional<ObservedVolume> report) {
        String node = volume.location().node();
        if (volume.spec().deleting()) {
            return VolumeStatus.State.DELETING;
        }
        if (node.isEmpty()) {
            return VolumeStatus.State.PENDING;
        }
        if (resources
                .get(Type.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isEmpty()) {
            return VolumeStatus.State.UNREACHABLE;
        }
        return switch (report.map(ObservedVolume::state).orElse(ReportedState.PREPARING)) {
            case ACTIVE ->
                new ReplicaHealth(resources, volume).isDegraded()
                        ? VolumeStatus.State.DEGRADED
                        : VolumeStatus.State.READY;
            case PREPARING -> VolumeStatus.State.PENDING;
            case FAILED, WAITING, STOPPED, UNSTARTABLE, REFUSED, DRAINING, DELETED -> VolumeStatus.State.FAILED;
        };
    }

    private String why(PlacedVolume volume, VolumeStatus.State state, Optional<ObservedVolume> report) {
        if (volume.location().node().isEmpty()) {
            return "It is created on the worker of the first instance that uses it.";
        }
        ReplicaHealth replica = new ReplicaHealth(resources, volume);
        return state == VolumeStatus.State.UNREACHABLE
                ? "Its worker is not responding."
                : replica.problem()
                        .filter(_ -> state == VolumeStatus.State.DEGRADED)
                        .or(() -> report.map(ObservedVolume::why).filter(why -> !why.isEmpty()))
                        .or(replica::note)
                        .orElseGet(() -> blocksFailover(volume)
                                ? "Its instance cannot fail over, because this"
                                        + " volume has no replica beside the others."
                                : "");
    }

    /** An instance needs all its volumes on one worker. */
    private boolean blocksFailover(PlacedVolume volume) {
        return !volume.isShared()
                && resources.get(Type.WORKER_INSTANCE, volume.spec().instance()).stream()
                        .filter(instance -> instance.spec().kind() == InstanceClass.SINGLETON)
                        .flatMap(instance -> PlacedVolume.attachedTo(resources, instance.spec()).stream())
                        .anyMatch(other -> other.replicaNode().isPresent()
                                && !other.replicaNode().equals(volume.replicaNode()));
    }
}
