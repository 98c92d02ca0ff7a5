package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.TransferReply;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Receives the updates of this worker's replicas from {@link VolumeReplicator}s. It needs no master. Thread-safe. */
public final class ReplicaReceiver {
    private final DesiredState desired;
    private final VolumeStore store;
    private final LongSupplier clusterMillis;
    private final Map<String, TransferChannel> receiving = new ConcurrentHashMap<>();

    /** Creates a receiver that dates replicas by {@code clusterMillis}. */
    public ReplicaReceiver(DesiredState desired, VolumeStore store, LongSupplier clusterMillis) {
        this.desired = desired;
        this.store = store;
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
        long dataFrom = clusterMillis.getAsLong(); // the snapshot is taken after the answer
        try {
            for (VolumeItem replica : replicas) {
                claim(replica, channel);
            }
            channel.send(TransferReply.newBuilder().setTakesFurtherVolumes(true).build());
            collect(replicas, channel);
            try (VolumeStore.Locks _ = store.lock(replicas)) {
                for (VolumeItem replica : replicas) {
                    // After a failover this copy is the volume, and its old worker has no say.
                    if (!replicaFrom(node, replica.getId()).getCopy().equals(replica.getCopy())) {
                        throw new IOException("The replica has been replaced.");
                    }
                }
                store.saveFirmwareVariables(
                        replicas.getFirst(), request.getFirmwareVariables().toByteArray());
                store.applyUpdate(replicas, Math.max(1, dataFrom));
            }
            channel.reply("");
        } finally {
            release(replicas, channel);
        }
    }

    private void claim(VolumeItem replica, TransferChannel channel) throws IOException {
        TransferChannel earlier = receiving.putIfAbsent(replica.getCopy(), channel);
        if (earlier != null) {
            earlier.close(); // its sender has given up, or would not ask again
            throw new IOException("An earlier replication was still in progress.");
        }
    }

    /** The journal of a replica that is not ready may be committed, so it stays for the reconciler. */
    private void release(List<VolumeItem> replicas, TransferChannel channel) throws IOException {
        try {
            for (VolumeItem replica : replicas) {
                if (channel.equals(receiving.get(replica.getCopy())) && store.isReady(replica)) {
                    Files.deleteIfExists(store.records(replica.getCopy()).incomingJournal());
                }
            }
        } finally {
            replicas.forEach(replica -> receiving.remove(replica.getCopy(), channel));
        }
    }

    /** Confirms each disk but the last, whose confirmation stands for the whole update. */
    private void collect(List<VolumeItem> replicas, TransferChannel channel) throws IOException {
        for (VolumeItem replica : replicas) {
            long bytes = BlockSync.acceptSize(channel, replica.getSize(), replica.getSize());
            channel.readTimeout(VolumeReplicator.STALL_TIMEOUT);
            if (store.records(replica.getCopy()).dataMillis() == 0) {
                BlockSync.receive(store.path(replica), bytes, channel);
            } else {
                writeJournal(replica, channel);
            }
            if (!replica.equals(replicas.getLast())) {
                channel.reply("");
            }
        }
    }

    private void writeJournal(VolumeItem replica, TransferChannel channel) throws IOException {
        Path file = store.records(replica.getCopy()).incomingJournal();
        try (DiskReader base = new DiskReader(store.path(replica));
                DataOutputStream journal = new DataOutputStream(Files.newOutputStream(file))) {
            BlockSync.receive(base, replica.getSize(), channel, (offset, block) -> {
                journal.writeLong(offset);
                journal.write(block);
                return BlockSync.hash(block);
            });
        }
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
