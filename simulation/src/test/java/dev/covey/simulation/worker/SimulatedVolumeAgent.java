package dev.covey.simulation.worker;

import dev.covey.agent.guests.instances.AssignmentHistory;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.UnassignedGrace;
import dev.covey.agent.guests.volumes.CopyIdentities;
import dev.covey.agent.guests.volumes.RecentStart;
import dev.covey.agent.guests.volumes.ReplicationGroup;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import dev.covey.wire.v1.VolumeRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An agent's work on volumes: it creates, replicates, migrates and deletes their copies. Copying takes no time. What is
 * recorded about a copy, and when it may be deleted, is decided by the agent's real code. For one thread.
 */
public final class SimulatedVolumeAgent implements StepLoop.Step {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofDays(1);

    private final SimulatedHardware body;
    private final SimulatedVolumes disk;
    private final DesiredState desired;
    private final StatusReporter report;
    private final InstanceMarks marks;
    private final AssignmentHistory history;
    private final UnassignedGrace grace;
    private final ClusterTimeEstimate time;
    private final Function<String, Optional<SimulatedVolumeAgent>> peers;
    private final Map<List<String>, Long> replicatedAt = new HashMap<>();
    private final Set<String> performed = new HashSet<>();
    private final RecentStart start;

    /** {@code peers} returns the agent of another machine, if it runs and can be reached. */
    SimulatedVolumeAgent(
            SimulatedHardware body,
            DesiredState desired,
            StatusReporter report,
            InstanceMarks marks,
            UnassignedGrace grace,
            ClusterTimeEstimate time,
            Function<String, Optional<SimulatedVolumeAgent>> peers) {
        this.body = body;
        this.disk = body.containers().volumes();
        this.desired = desired;
        this.report = report;
        this.marks = marks;
        this.history = new AssignmentHistory(body.disk().shelf("volumes"));
        this.grace = grace;
        this.time = time;
        this.peers = peers;
        this.start = new RecentStart(body.clock().millis(), body.clock().nanos());
    }

    @Override
    public Duration step(long now) {
        if (disk.isReplaced()) {
            report.items(VolumeReconciler.PREFIX, Map.of());
            return IDLE;
        }
        DesiredState.Section section = desired.withPrefixes(
                VolumeReconciler.PREFIX,
                VolumeReconciler.REPLICA_PREFIX,
                InstanceReconciler.PREFIX,
                InstanceReconciler.HELD_PREFIX);
        List<VolumeItem> wanted = section.items().values().stream()
                .flatMap(item ->
                        item.hasVolume() ? Stream.of(item.getVolume()) : item.getInstance().getVolumesList().stream())
                .filter(volume -> !volume.getCopy().isEmpty())
                .toList();
        wanted.stream().filter(VolumeItem::getCreate).forEach(disk::create);
        CopyIdentities.assigned(section)
                .forEach((name, identity) ->
                        disk.get(name).ifPresent(copy -> copy.record = CopyIdentities.updated(copy.record, identity)));
        deleteOthers(wanted, section.incarnation(), now);
        for (ReplicationGroup group : ReplicationGroup.all(desired)) {
            Long last = replicatedAt.get(group.copies());
            if ((last == null || now - last >= group.interval().toNanos()) && replicate(group)) {
                replicatedAt.put(group.copies(), now);
            }
        }

        report.items(
                VolumeReconciler.PREFIX,
                section.items().values().stream()
                        .filter(Item::hasVolume)
                        .collect(Collectors.toMap(Item::getKey, item -> status(item, now))));
        report.copies(disk.records());
        return history.known().isEmpty() ? IDLE : POLL_INTERVAL;
    }

    private void deleteOthers(List<VolumeItem> assigned, long incarnation, long now) {
        Set<String> wanted = assigned.stream().map(VolumeItem::getCopy).collect(Collectors.toSet());
        try {
            history.recordAssigned(CopyIdentities.confirmed(assigned), incarnation);
            Set<String> deleted = history.known();
            deleted.removeIf(copy -> wanted.contains(copy) || !history.wasDeleted(copy, incarnation));
            Set<String> kept = history.known();
            for (String copy : grace.expired(deleted, now)) {
                disk.delete(copy);
                kept.remove(copy);
            }
            history.keepOnly(kept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ItemStatus status(Item item, long now) {
        VolumeItem volume = item.getVolume();
        Optional<DiskCopy> copy = disk.get(volume.getCopy());
        ItemStatus.Builder status = ItemStatus.newBuilder();
        if (disk.isFull()) {
            long total = SimulatedContainers.CAPACITY.getDiskBytes();
            status.setPoolTotalBytes(total)
                    .setPoolUsedBytes(total - DiskReserve.bytes(total))
                    .setUsedBytes(SimulatedVolumes.COPY_BYTES);
        }
        return status.setKey(item.getKey())
                .setGeneration(volume.getGeneration())
                .setCopy(volume.getCopy())
                .setState(copy.isPresent() ? ItemStatus.State.ACTIVE : ItemStatus.State.FAILED)
                .setReplicatedMillis(copy.filter(SimulatedVolumeAgent::isReplica)
                        .map(found -> found.record.getCopies(0).getDataMillis())
                        .orElse(0L))
                .setRecentStart(volume.getPrimaryNode().isEmpty() ? 0 : start.at(now))
                .build();
    }

    private static boolean isReplica(DiskCopy copy) {
        return copy.record.getCopiesCount() == 1 && copy.record.getCopies(0).getRole() == VolumeCopy.Role.REPLICA;
    }

    /** Returns the copy of a volume that is assigned to this worker, once it exists. */
    Optional<DiskCopy> primary(String volume) {
        return desired.get(VolumeReconciler.PREFIX + volume)
                .flatMap(item -> disk.get(item.getVolume().getCopy()));
    }

    /** Returns whether this worker has the volume with this id. */
    public boolean has(String volume) {
        return primary(volume).isPresent();
    }

    /** Returns whether this life of the agent has performed the request with this key. */
    public boolean knows(String key) {
        return performed.contains(key);
    }

    /** Performs a master's request, unless it {@link #knows} its key. */
    public void perform(String key, VolumeRequest request) {
        if (!performed.add(key)) {
            return;
        }
        Stream.concat(Stream.of(request.getVolume()), request.getFurtherVolumesList().stream())
                .map(volume -> primary(volume).orElseThrow())
                .forEach(copy -> {
                    switch (request.getActionCase()) {
                        case TAKE_SNAPSHOT -> disk.takeSnapshot(copy, request.getTakeSnapshot(), copy.writes());
                        case DELETE_SNAPSHOT -> disk.deleteSnapshot(copy, request.getDeleteSnapshot());
                        case ROLL_BACK -> disk.rollBack(copy, request.getRollBack());
                        case REPLICATE, VERIFY -> replicateAll();
                        default ->
                            throw new UnsupportedOperationException(request.getActionCase() + " is not simulated.");
                    }
                });
    }

    /** Updates all replicas that can be reached. */
    void replicateAll() {
        ReplicationGroup.all(desired).forEach(this::replicate);
    }

    private boolean replicate(ReplicationGroup group) {
        return group.volumes().stream().allMatch(this::replicate);
    }

    private boolean replicate(VolumeItem volume) {
        Optional<DiskCopy> source = disk.get(volume.getCopy());
        return source.isPresent()
                && peers.apply(volume.getReplication().getTarget().getNode())
                        .filter(target -> target.receive(body.machine(), volume.getId(), source.get()))
                        .isPresent();
    }

    private boolean receive(String from, String volume, DiskCopy source) {
        Optional<DiskCopy> replica = desired.get(VolumeReconciler.REPLICA_PREFIX + volume)
                .map(Item::getVolume)
                .filter(item -> item.getPrimaryNode().equals(from))
                .flatMap(item -> disk.get(item.getCopy()))
                .filter(SimulatedVolumeAgent::isReplica);
        replica.ifPresent(copy -> {
            copy.copyFrom(source, true);
            copy.record = CopyIdentities.dated(copy.record, time.millis());
        });
        return replica.isPresent();
    }

    /**
     * Stops instances and gives the target of their migration all of them. Returns false if either is not ready for
     * that, or if an instance waits for a restart with a new image.
     */
    public boolean handOver(Set<String> instances, long migration) throws InstanceException {
        List<Move> moves =
                instances.stream().flatMap(id -> move(id, migration).stream()).toList();
        if (moves.size() < instances.size()) {
            return false;
        }
        Set<String> running = Set.copyOf(body.containers().running());
        instances.forEach(instance -> body.containers().stop(instance, 0));
        for (Move move : moves) {
            SimulatedVolumeAgent target = move.target();
            for (int i = 0; i < move.held().getVolumesCount(); i++) {
                target.disk.receive(
                        move.held().getVolumes(i),
                        disk.get(move.own().getVolumes(i).getCopy()).orElseThrow());
            }
            disk.sendOwnDisk(move.own(), target.disk);
            target.body.containers().create(move.held());
            target.marks.set(
                    move.held(),
                    running.contains(move.own().getId())
                            ? InstanceMarks.Mark.RECEIVED
                            : InstanceMarks.Mark.RECEIVED_STOPPED);
            marks.set(move.own(), InstanceMarks.Mark.SENT);
        }
        return true;
    }

    /** An instance as this worker owns it, and as the target holds it. */
    private record Move(InstanceItem own, SimulatedVolumeAgent target, InstanceItem held) {}

    private Optional<Move> move(String instance, long migration) {
        return copying(InstanceReconciler.PREFIX + instance, migration)
                .filter(own -> !body.containers().needsNewRoot(own)
                        && own.getVolumesList().stream()
                                .allMatch(volume -> disk.get(volume.getCopy()).isPresent()))
                .flatMap(own -> peers.apply(own.getMigration().getTarget().getNode())
                        .flatMap(target -> target.copying(InstanceReconciler.HELD_PREFIX + instance, migration)
                                .map(held -> new Move(own, target, held))));
    }

    private Optional<InstanceItem> copying(String key, long migration) {
        return desired.get(key)
                .map(Item::getInstance)
                .filter(item -> item.getMigration().getNumber() == migration
                        && item.getMigration().getPhase() == MigrationItem.Phase.COPYING);
    }
}
