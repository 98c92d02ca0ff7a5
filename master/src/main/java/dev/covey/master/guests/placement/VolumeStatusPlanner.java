package dev.covey.master.guests.placement;

import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Plans the status of volumes during one pass of the instances controller, so that an instance and its volumes change
 * workers in the same transaction. For one thread.
 */
public final class VolumeStatusPlanner {

    private final Resources resources;
    private final ReconcileContext context;
    private final TransactionBuilder builder;
    private final ReplicaLagTracker lag;
    private final Fencing fencing;

    /** The volumes that this pass has planned, at their next locations, by id. */
    private final Map<String, PlacedVolume> planned = new HashMap<>();

    private final Map<String, Instant> writesEnded = new HashMap<>();
    private final Map<String, String> obstacles = new HashMap<>();
    private final Set<String> blocked = new HashSet<>();
    private final Set<String> replicated = new HashSet<>();

    /** The ids of the instances that use each volume. */
    private final Map<String, List<String>> users = new HashMap<>();

    /** Says until when singletons can write. Workers are given by their ids. */
    public interface Fencing {
        /** Returns how long after its last contact a worker has stopped its singletons. */
        Duration fencingTime(String node);

        /** Returns when this master last had contact with a worker; empty if it has had none as the active master. */
        Optional<Instant> lastContact(String node);

        /** Returns whether an instance may go on writing to its volumes. */
        boolean mayWrite(Resource<WorkerInstanceSpec, InstanceStatus> instance);
    }

    /** Creates a planner that adds its changes to {@code builder}. */
    public VolumeStatusPlanner(
            Resources resources,
            ReconcileContext context,
            TransactionBuilder builder,
            ReplicaLagTracker lag,
            Fencing fencing) {
        this.fencing = fencing;
        this.resources = resources;
        this.context = context;
        this.builder = builder;
        this.lag = lag;
        for (var instance : resources.list(GuestKinds.WORKER_INSTANCE)) {
            instance.spec()
                    .options()
                    .volumes()
                    .forEach(mount -> users.computeIfAbsent(mount.volume(), _ -> new ArrayList<>())
                            .add(instance.id()));
        }
    }

    /** Returns whether a volume has followed an instance in this pass. */
    public boolean isPlanned(PlacedVolume volume) {
        return planned.containsKey(volume.id());
    }

    /** Returns the worker to which another container has taken all volumes of an instance that is on {@code node}. */
    public Optional<String> takenElsewhere(WorkerInstanceSpec instance, String node) {
        List<PlacedVolume> volumes = PlacedVolume.attachedTo(resources, instance).stream()
                .map(volume -> planned.getOrDefault(volume.id(), volume))
                .filter(volume -> volume.location().provisioned())
                .toList();
        return volumes.stream()
                .filter(volume -> !volume.isUsableOn(node))
                .map(volume -> volume.location().node())
                .findFirst()
                .filter(other -> volumes.stream()
                        .allMatch(volume -> volume.isUsableOn(other) && !volume.isUnverified(resources.view())));
    }

    /** Puts all volumes of a group on the worker that it fails over to. None of them may be planned yet. */
    public void failOver(SharingGroup group, String node) {
        group.volumes().forEach(volume -> moveTo(volume, node));
    }

    /** The instances of elastic clusters come and go without a command that attaches or detaches their volumes. */
    private void recordUser(PlacedVolume volume) {
        List<String> present = users.getOrDefault(volume.id(), List.of(""));
        if (!present.contains(volume.spec().instance())
                && !PlacedVolume.of(resources, volume.resource()).isUnverified(resources.view())) {
            builder.update(volume.resource(), volume.spec().attachedTo(present.getFirst()));
        }
    }

    /** Continues volumes from the copies that a migration hands to a worker, given by volume id. */
    public void handOver(String node, Map<String, String> copies) {
        new TreeMap<>(copies)
                .forEach((id, copy) -> write(PlacedVolume.find(resources, id).migratedTo(node, copy)));
    }

    /** Puts the copies on a migration's source into the trash, unless they have become replicas. */
    public void keepSourceCopies(InstanceMigration migration) {
        new TreeMap<>(migration.copies()).forEach((id, copies) -> {
            PlacedVolume volume = PlacedVolume.find(resources, id);
            if (!migration.ontoReplicas()
                    && !volume.isShared()
                    && resources.exists(CoreKinds.NODE, migration.source())) {
                var _ = keep(
                        volume,
                        new VolumeSpec.Origin(migration.source(), "", copies.source()),
                        TrashSpec.TrashCause.MIGRATION);
            }
        });
    }

    /** Puts an instance's volumes on its worker. */
    public void follow(WorkerInstanceSpec instance, InstanceStatus status) {
        String node = status.node();
        for (PlacedVolume volume : PlacedVolume.attachedTo(resources, instance)) {
            if (planned.containsKey(volume.id())) {
                continue;
            }
            noteWrites(instance, status, volume);
            if (volume.location().node().equals(node) || staysWithOthers(instance, volume, node)) {
                write(volume);
            } else {
                moveTo(volume, node);
            }
        }
    }

    /** After a restore, a volume may have followed another container. One container alone never takes it away. */
    private boolean staysWithOthers(WorkerInstanceSpec instance, PlacedVolume volume, String node) {
        return instance.canShareVolumes()
                && volume.location().provisioned()
                && (instance.kind() == InstanceClass.KEEP
                        ? !volume.isShared()
                        : hasSeveralUsers(volume) && !volume.isUsableOn(node));
    }

    private boolean hasSeveralUsers(PlacedVolume volume) {
        return users.getOrDefault(volume.id(), List.of()).size() > 1;
    }

    private void moveTo(PlacedVolume volume, String node) {
        VolumeStatus.Location location = volume.location();
        if (volume.isShared() || !location.provisioned()) {
            write(volume.at(location.movedTo(node, location.copy())));
        } else {
            promoteReplica(volume, node);
        }
    }

    /** Records since when a singleton cannot have written, and whether a failover would lose too much. */
    private void noteWrites(WorkerInstanceSpec instance, InstanceStatus status, PlacedVolume volume) {
        boolean unreachable = status.state() == InstanceStatus.State.UNREACHABLE;
        if (instance.kind() != InstanceClass.SINGLETON
                || !(unreachable || status.state() == InstanceStatus.State.STOPPED)
                || (hasSeveralUsers(volume) && volume.users(resources).stream().anyMatch(fencing::mayWrite))) {
            return;
        }
        Instant ended = volume.resource()
                .status()
                .flatMap(VolumeStatus::writesEnded)
                .orElseGet(() -> lastPossibleWrite(volume));
        writesEnded.put(volume.id(), ended);
        if (unreachable
                && SharingGroup.around(resources, volume)
                        .filter(SharingGroup::shouldRun)
                        .isPresent()
                && !volume.isUnverified(resources.view())) {
            new FailoverCheck(resources, volume, ended)
                    .obstacle()
                    .ifPresent(why -> await(volume, new NewestCopy.AwaitCopy(why, true)));
        }
    }

    /** A singleton stops when its lease runs out, so the hours in which no master ran are no lost writes. */
    private Instant lastPossibleWrite(PlacedVolume volume) {
        String node = volume.location().node();
        return VolumeContact.of(resources.view(), volume)
                .map(contact -> contact.heardAt().plus(VolumeContact.PRECISION))
                .map(stored ->
                        fencing.lastContact(node).filter(stored::isBefore).orElse(stored))
                .map(heard -> heard.plus(fencing.fencingTime(node)))
                .filter(context.time()::isAfter)
                .orElse(context.time());
    }

    /** Shows in the volume's next status why no instance may start on it. */
    public void await(PlacedVolume volume, NewestCopy.AwaitCopy obstacle) {
        obstacles.put(volume.id(), obstacle.why());
        if (obstacle.blocked()) {
            blocked.add(volume.id());
        }
    }

    /** Continues a volume of a restored cluster from a copy. Other copies with writes of their own go to the trash. */
    public void use(PlacedVolume volume, NewestCopy.UseCopy verdict) {
        if (isPlanned(volume)) {
            return; // for another container that shares it
        }
        VolumeStatus.Location old = volume.location();
        VolumeStatus.Location next = verdict.location();
        boolean same = next.node().equals(old.node()) && next.copy().equals(old.copy());
        VolumeSpec spec = volume.spec().withDiskOfAtLeast(verdict.bytes());
        if (same && next.failovers() != old.failovers()) {
            spec = spec.withSnapshots(snapshots(volume, next.failovers()));
        }
        if (!spec.equals(volume.spec())) {
            builder.update(volume.resource(), spec);
        }
        List<String> kept = verdict.kept().stream()
                .map(origin -> "'" + keep(volume, origin, TrashSpec.TrashCause.CLUSTER_RESTORE) + "'")
                .toList();
        write(volume.at(next));
        if (!same || !kept.isEmpty()) {
            String text = "After the restore, volume '%s' continues from its copy on worker '%s'.%s"
                    .formatted(
                            volume.name(),
                            resources
                                    .get(CoreKinds.NODE, next.node())
                                    .map(Resource::name)
                                    .orElse(""),
                            kept.isEmpty()
                                    ? ""
                                    : " Its other data is in the trash, as %s.".formatted(String.join(" and ", kept)));
            event(volume, EventSpec.Severity.WARNING, "volume_restored", text);
        }
    }

    /** Plans the volumes that follow no instance, while there is room in the transaction. */
    public void planOthers(BooleanSupplier hasRoom) {
        for (Resource<VolumeSpec, VolumeStatus> resource : resources.list(GuestKinds.VOLUME)) {
            if (!planned.containsKey(resource.id()) && hasRoom.getAsBoolean()) {
                PlacedVolume volume = PlacedVolume.of(resources, resource);
                if (volume.spec().deleting() && isErased(volume)) {
                    builder.delete(resource);
                } else if (isAbandoned(volume.spec())
                        || (!volume.spec().deleting() && TrashedVolumes.isEmptied(resources, volume))) {
                    volume.delete(builder);
                } else {
                    verifyAndWrite(volume);
                }
            }
        }
        resources.view().list(VolumeDecision.PREFIX).stream()
                .filter(row -> resources.get(GuestKinds.VOLUME, row.id()).isEmpty())
                .limit(1)
                .forEach(row -> builder.delete(row.key()));
    }

    /** Ends a pass that has planned all volumes, and returns after how long the next one is due, if one is. */
    public Optional<Duration> finish() {
        lag.keepOnly(replicated);
        return Optional.of(ReplicaLagTracker.POLL_INTERVAL).filter(_ -> !replicated.isEmpty());
    }

    private void verifyAndWrite(PlacedVolume volume) {
        if (!volume.isUnverified(resources.view())) {
            write(volume);
            return;
        }
        switch (new NewestCopy(resources, volume).verdict()) {
            case NewestCopy.UseCopy verdict -> use(volume, verdict);
            case NewestCopy.AwaitCopy obstacle -> {
                await(volume, obstacle);
                write(volume);
            }
        }
    }

    /** The operation that was filling the volume ended without cleaning up, with its master. */
    private boolean isAbandoned(VolumeSpec volume) {
        return !volume.filling().isEmpty()
                && !volume.isUploading()
                && !volume.deleting()
                && resources
                        .get(CoreKinds.OPERATION, volume.filling())
                        .map(operation -> operation
                                .status()
                                .filter(status -> status.state().ended())
                                .isPresent())
                        .orElse(true);
    }

    private boolean isErased(PlacedVolume volume) {
        return resources.get(CoreKinds.NODE, volume.location().node()).isEmpty()
                || report(volume)
                        .filter(report -> report.state() == ReportedState.DELETED)
                        .isPresent();
    }

    /**
     * Promotes the replica. The lost worker's copy has the newest writes, so it goes to the trash instead of being
     * overwritten.
     */
    private void promoteReplica(PlacedVolume volume, String node) {
        Optional<Instant> dataFrom = volume.replica(resources.view())
                .filter(replica -> replica.node().equals(node))
                .flatMap(VolumeStatus.Replica::dataFrom);
        if (dataFrom.isEmpty()) {
            write(volume); // the worker then waits for the volume instead of starting without it
            return;
        }
        VolumeStatus.Location old = volume.location();
        String name = keep(volume, new VolumeSpec.Origin(old.node(), "", old.copy()), TrashSpec.TrashCause.FAILOVER);
        keepReplicatedSnapshots(volume);
        write(
                volume.at(old.failedOverTo(node, volume.replicaCopy())),
                Optional.of(new VolumeStatus.Failover(context.time(), dataFrom.get())));
        boolean isLost =
                volume.resource().status().flatMap(VolumeStatus::writesEnded).isPresent();
        String text = "Volume '%s' continues from its replica of %s. %s, in the trash as '%s'."
                .formatted(
                        volume.name(),
                        dataFrom.get().truncatedTo(ChronoUnit.SECONDS),
                        isLost ? "Later writes are on the lost worker" : "Its old disk is on the other worker",
                        name);
        event(volume, EventSpec.Severity.WARNING, "volume_failover", text);
    }

    /** Gives the volume after its next failover the snapshots that its replica has. */
    private void keepReplicatedSnapshots(PlacedVolume volume) {
        List<String> ids = volume.replicaReport(resources.view())
                .flatMap(ObservedVolume::snapshots)
                .orElse(List.of());
        List<VolumeSpec.VolumeSnapshot> kept = snapshots(
                        volume, volume.location().failovers() + 1)
                .stream()
                .filter(each -> ids.contains(each.id()))
                .toList();
        if (!kept.isEmpty()) {
            builder.update(volume.resource(), volume.spec().withSnapshots(kept));
        }
    }

    /** Puts a copy that another one has superseded into the trash as a volume, and returns its name. */
    private String keep(PlacedVolume volume, VolumeSpec.Origin copy, TrashSpec.TrashCause cause) {
        String id = context.id(
                "%s %s %s %s".formatted(TrashedVolumes.suffix(cause), volume.id(), copy.node(), copy.copy()));
        return TrashedVolumes.keepCopy(
                resources, builder, volume, copy, cause, ResourceMeta.first(id, volume.name(), context.time()));
    }

    private static List<VolumeSpec.VolumeSnapshot> snapshots(PlacedVolume volume, int failovers) {
        return volume.snapshots().stream().map(each -> each.after(failovers)).toList();
    }

    private void event(PlacedVolume volume, EventSpec.Severity severity, String reason, String text) {
        context.event(
                builder, new EventSpec(severity, reason, volume.resource().key().toString(), text));
    }

    private void write(PlacedVolume volume) {
        write(volume, volume.resource().status().flatMap(VolumeStatus::failover));
    }

    private void write(PlacedVolume before, Optional<VolumeStatus.Failover> failover) {
        planned.put(before.id(), before);
        recordUser(before);
        Optional<ObservedVolume> report = report(before);
        VolumeStatus.Location old = before.location();
        boolean provisioned = old.provisioned()
                || report.filter(each -> each.state() == ReportedState.ACTIVE).isPresent();
        boolean unverified = before.isUnverified(resources.view());
        PlacedVolume volume = before.at(new VolumeStatus.Location(
                old.node(),
                old.copy(),
                provisioned,
                isReleased(before),
                old.previousNode(),
                old.failovers(),
                old.moves(),
                unverified ? old.incarnation() : resources.view().incarnation(),
                old.replicaCopy()));
        volume.replicaNode().ifPresent(_ -> replicated.add(volume.id()));
        String error = report.map(ObservedVolume::why).orElse("");
        ReplicaHealth replica = ReplicaHealth.of(context, volume, error, lag);
        VolumeStatus.State state = state(volume, report, replica);
        VolumeStatus status = new VolumeStatus(
                state,
                obstacles.getOrDefault(volume.id(), why(volume, state, replica)),
                report.map(ObservedVolume::generation).orElse(0L),
                volume.location(),
                volume.replica(resources.view()),
                failover,
                Optional.ofNullable(writesEnded.get(volume.id())));
        if (!unverified
                && !writesEnded.containsKey(volume.id())
                && resources.view().get(VolumeDecision.PREFIX + volume.id()).isPresent()) {
            builder.delete(VolumeDecision.PREFIX + volume.id());
        }
        var fullness = new VolumeFullness(resources, volume);
        VolumeStatus measured = status.withSpace(fullness.space());
        if (!volume.resource().status().equals(Optional.of(measured))) {
            builder.status(volume.resource().key(), measured);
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
                            .get(GuestKinds.INSTANCE, volume.spec().instance())
                            .flatMap(Resource::status)
                            .filter(status -> !status.node().isEmpty())
                            .isEmpty();
        }
        return resources.get(CoreKinds.NODE, volume.location().node()).isEmpty()
                || report(volume)
                        .filter(each -> each.state() == ReportedState.ACTIVE
                                && !each.open()
                                && each.generation() == volume.resource().meta().generation())
                        .isPresent();
    }

    private Optional<ObservedVolume> report(PlacedVolume volume) {
        return volume.report(resources.view());
    }

    private VolumeStatus.State state(PlacedVolume volume, Optional<ObservedVolume> report, ReplicaHealth replica) {
        String node = volume.location().node();
        if (volume.spec().deleting()) {
            return VolumeStatus.State.DELETING;
        }
        if (blocked.contains(volume.id())) {
            return VolumeStatus.State.BLOCKED;
        }
        if (node.isEmpty() || volume.isUnverified(resources.view())) {
            return VolumeStatus.State.PENDING;
        }
        if (resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .filter(NodeStatus::hasCurrentReports)
                .isEmpty()) {
            return VolumeStatus.State.UNREACHABLE;
        }
        return switch (report.map(ObservedVolume::state).orElse(ReportedState.PREPARING)) {
            case ACTIVE -> replica.isDegraded() ? VolumeStatus.State.DEGRADED : VolumeStatus.State.READY;
            case PREPARING -> VolumeStatus.State.PENDING;
            case FAILED, WAITING, STOPPED, UNSTARTABLE, REFUSED, DRAINING, DELETED -> VolumeStatus.State.FAILED;
        };
    }

    private String why(PlacedVolume volume, VolumeStatus.State state, ReplicaHealth replica) {
        if (volume.location().node().isEmpty()) {
            return "It is created on the worker of the first instance that uses it.";
        }
        if (state == VolumeStatus.State.UNREACHABLE) {
            return "Its worker is not responding.";
        }
        if (!state.isUsable()) {
            return replica.error();
        }
        return replica.why()
                .orElseGet(() -> blocksFailover(volume)
                        ? "Its instance cannot fail over, because this volume has no replica beside the others."
                        : "");
    }

    /** An instance needs all its volumes on one worker. */
    private boolean blocksFailover(PlacedVolume volume) {
        return !volume.isShared()
                && resources.get(GuestKinds.WORKER_INSTANCE, volume.spec().instance()).stream()
                        .filter(instance -> instance.spec().kind() == InstanceClass.SINGLETON)
                        .flatMap(instance -> PlacedVolume.attachedTo(resources, instance.spec()).stream())
                        .filter(other -> !other.id().equals(volume.id()))
                        .anyMatch(other -> other.replicaNode().isPresent()
                                && !other.replicaNode().equals(volume.replicaNode()));
    }
}
