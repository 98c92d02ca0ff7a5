package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.ReplicaContent;
import dev.covey.wire.v1.TransferReply;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.UpdateCommand;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Receives the updates of this worker's replicas from {@link VolumeReplicator}s. It needs no master. Thread-safe. */
public final class ReplicaReceiver {
    /** After a migration, the source's paused guest keeps the new replica open for some seconds. */
    private static final int CLOSE_TIMEOUT_SECONDS = 30;

    private static final int CLAIM_POLLS = 50;

    /** For the pool's own records of new blocks. */
    private static final long POOL_MARGIN_BYTES = 16 << 20;

    private final DesiredState desired;
    private final VolumeStore store;
    private final ReplicaSnapshots snapshots;
    private final LongSupplier clusterMillis;
    private final Map<String, TransferChannel> receiving = new ConcurrentHashMap<>();

    /** Creates a receiver that dates replicas by {@code clusterMillis}. */
    public ReplicaReceiver(DesiredState desired, VolumeStore store, LongSupplier clusterMillis) {
        this.desired = desired;
        this.store = store;
        this.snapshots = new ReplicaSnapshots(store);
        this.clusterMillis = clusterMillis;
    }

    /**
     * Receives an update of the replicas of a {@link ReplicationGroup}. It takes effect only when all of them are
     * complete, so a sender that dies midway leaves the previous data intact. Blocks.
     *
     * @param node id of the sender
     */
    public void receive(String node, TransferRequest request, TransferChannel channel) throws IOException {
        List<VolumeItem> replicas = new ArrayList<>(List.of(replicaFrom(node, request.getSubject())));
        for (String volume : request.getFurtherVolumesList()) {
            replicas.add(replicaFrom(node, volume));
        }
        if (replicas.stream().distinct().count() < replicas.size()) {
            throw new IOException("The update names a volume twice.");
        }
        try (CloseStack files = new CloseStack()) {
            TransferReply.Builder accepted = TransferReply.newBuilder().setTakesFurtherVolumes(true);
            List<IncomingUpdate> parts = new ArrayList<>();
            for (VolumeItem replica : replicas) {
                claim(replica, channel);
                if (!isArriving(replica)) {
                    retire(replica);
                }
                // An earlier update may have failed meanwhile, and its committed journal must stay.
                accepted.addReplicas(content(replicaFrom(node, replica.getId())));
                parts.add(files.add(new IncomingUpdate(store, replica)));
            }
            long began = clusterMillis.getAsLong(); // the sender reads its volumes after the answer
            channel.send(accepted.build());
            channel.readTimeout(VolumeReplicator.STALL_TIMEOUT);
            Moment moment = request.getIncremental() ? obey(parts, channel, began) : compare(parts, channel, began);
            for (IncomingUpdate part : parts) {
                part.complete();
            }
            requireRoom(replicas, parts);
            apply(node, request, replicas, moment);
        } finally {
            release(replicas, channel);
        }
        channel.reply("");
    }

    /** An update that a full pool stops halfway would leave neither the old data nor the new. */
    private void requireRoom(List<VolumeItem> replicas, List<IncomingUpdate> parts) throws IOException {
        Map<PoolItem, Long> needed = new HashMap<>();
        for (int i = 0; i < replicas.size(); i++) {
            VolumeItem replica = replicas.get(i);
            long bytes = needed.merge(replica.getPool(), parts.get(i).newBytes(), Long::sum);
            if (bytes > 0 && store.backend(replica).space().freeBytes() < bytes + POOL_MARGIN_BYTES) {
                throw new IOException(
                        "The replica's pool lacks the %d MiB for the changes, so the replica keeps its earlier data. Free space there."
                                .formatted(Math.ceilDiv(bytes + POOL_MARGIN_BYTES, 1 << 20)));
            }
        }
    }

    /** The cluster time of an update's data in milliseconds, and its version if the sender tracks changes. */
    private record Moment(long millis, Optional<String> version) {}

    private void apply(String node, TransferRequest request, List<VolumeItem> replicas, Moment moment)
            throws IOException {
        try (VolumeStore.Locks _ = store.lock(replicas)) {
            for (VolumeItem replica : replicas) {
                // After a failover this copy is the volume, and its old worker has no say.
                if (!replicaFrom(node, replica.getId()).getCopy().equals(replica.getCopy())) {
                    throw new IOException("The replica has been replaced.");
                }
            }
            store.firmware(replicas.getFirst())
                    .save(request.getFirmwareVariables().toByteArray());
            store.applyUpdate(replicas, Math.max(1, moment.millis()));
            for (VolumeItem replica : replicas) {
                if (moment.version().isPresent()) {
                    store.changes(replica).received(moment.version().get());
                }
            }
        }
    }

    /** Answers the {@link ReplicaScrubber} of the worker with this id. Blocks. */
    public void check(String node, TransferRequest request, TransferChannel channel) throws IOException {
        VolumeItem replica = replicaFrom(node, request.getSubject());
        channel.send(TransferReply.newBuilder().addReplicas(content(replica)).build());
        channel.readTimeout(VolumeReplicator.STALL_TIMEOUT);
        MirrorCheck.serve(store.path(replica), channel);
    }

    /**
     * Receives a snapshot from the {@link SnapshotReplicator} of the worker with this id, beside any updates. Blocks.
     */
    public void receiveSnapshot(String node, TransferRequest request, TransferChannel channel) throws IOException {
        VolumeItem replica = replicaFrom(node, request.getSubject());
        if (!snapshots.lacking(replica).contains(request.getSnapshot())) {
            throw new IOException("The other worker expects no such snapshot.");
        }
        snapshots.requireRoom(replica);
        channel.reply("");
        channel.readTimeout(VolumeReplicator.STALL_TIMEOUT);
        snapshots.receive(replica, request.getSnapshot(), channel);
        channel.reply("");
    }

    private ReplicaContent content(VolumeItem replica) throws IOException {
        try (DiskReader disk = new DiskReader(store.path(replica))) {
            return ReplicaContent.newBuilder()
                    .setSize(replica.getSize())
                    .setVersion(store.changes(replica).version().orElse(""))
                    .setBlank(disk.nextData(0) == Long.MAX_VALUE)
                    .addAllLackingSnapshots(snapshots.lacking(replica))
                    .build();
        }
    }

    /** Returns whether a migration is about to make the replica the volume. */
    private boolean isArriving(VolumeItem replica) {
        return desired.withPrefix(InstanceReconciler.HELD_PREFIX).items().values().stream()
                .flatMap(item -> item.getInstance().getVolumesList().stream())
                .anyMatch(volume -> volume.getCopy().equals(replica.getCopy()));
    }

    /** Waits for the end of a guest that has left this copy behind, and deletes the snapshots that the volume lacks. */
    private void retire(VolumeItem replica) throws IOException {
        for (int seconds = 0; store.isOpen(replica); seconds++) {
            if (seconds == CLOSE_TIMEOUT_SECONDS) {
                throw new IOException("The replica is open on its worker.");
            }
            TaskRunner.pause(Duration.ofSeconds(1));
        }
        snapshots.deleteOthers(replica);
    }

    private void claim(VolumeItem replica, TransferChannel channel) throws IOException {
        for (int polls = 0; polls < CLAIM_POLLS; polls++) {
            TransferChannel earlier = receiving.putIfAbsent(replica.getCopy(), channel);
            if (earlier == null) {
                return;
            }
            earlier.close(); // its sender has given up, or would not ask again
            TaskRunner.pause(Duration.ofMillis(100));
        }
        throw new IOException("An earlier replication was still in progress.");
    }

    /** The journal of a replica that is not ready may be committed, so it stays for the reconciler. */
    private void release(List<VolumeItem> replicas, TransferChannel channel) throws IOException {
        try {
            for (VolumeItem replica : replicas) {
                if (channel.equals(receiving.get(replica.getCopy())) && store.isReady(replica)) {
                    store.records(replica.getCopy()).discardJournal();
                }
            }
        } finally {
            replicas.forEach(replica -> receiving.remove(replica.getCopy(), channel));
        }
    }

    /** Confirms each disk but the last, whose confirmation stands for the whole update. */
    private static Moment compare(List<IncomingUpdate> parts, TransferChannel channel, long began) throws IOException {
        for (IncomingUpdate part : parts) {
            part.compare(channel);
            if (!part.equals(parts.getLast())) {
                channel.reply("");
            }
        }
        return new Moment(began, Optional.empty());
    }

    /** Carries out the commands of an {@link OutgoingUpdate}, and confirms each but the last. */
    private Moment obey(List<IncomingUpdate> parts, TransferChannel channel, long began) throws IOException {
        long millis = began;
        UpdateCommand command = UpdateCommand.parseFrom(channel.receive());
        while (!command.getApply().matches("[0-9a-f]{32}")) {
            switch (command.getCommandCase()) {
                case COMPARE -> part(parts, command.getCompare()).compare(channel);
                case RANGES -> part(parts, command.getRanges()).receiveRanges(channel);
                case DATE -> millis = clusterMillis.getAsLong();
                case APPLY, COMMAND_NOT_SET -> throw new IOException("The update has a malformed command.");
            }
            channel.reply("");
            command = UpdateCommand.parseFrom(channel.receive());
        }
        return new Moment(millis, Optional.of(command.getApply()));
    }

    private static IncomingUpdate part(List<IncomingUpdate> parts, int index) throws IOException {
        if (index < 0 || index >= parts.size()) {
            throw new IOException("The update names an unknown volume.");
        }
        return parts.get(index);
    }

    private VolumeItem replicaFrom(String node, String volume) throws IOException {
        VolumeItem replica = desired.get(VolumeReconciler.REPLICA_PREFIX + volume)
                .map(Item::getVolume)
                .filter(found -> found.getPrimaryNode().equals(node))
                .orElseThrow(() -> new IOException("The other worker expects no replica of this volume from here."));
        if (store.records(replica.getCopy()).isPromoted()) {
            throw new IOException(
                    "The replica has newer data, from a failover that this restored cluster does not know. It is in %s."
                            .formatted(store.path(replica)));
        }
        if (!store.isReady(replica)) {
            throw new IOException(
                    "The replica is not ready. " + store.failure(replica).orElse(""));
        }
        return replica;
    }
}
