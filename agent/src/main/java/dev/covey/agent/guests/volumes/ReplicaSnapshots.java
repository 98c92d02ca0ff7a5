package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The snapshots beside this worker's replicas, which a guest still has after a failover. One exists only when it is
 * complete. LVM and ZFS take a snapshot only of a replica's present data, so they get none. Thread-safe.
 */
public record ReplicaSnapshots(VolumeStore store) {

    private boolean areSupported(VolumeItem replica) {
        return Files.isRegularFile(store.path(replica));
    }

    /** Returns the ids of the assigned snapshots that a replica has. */
    List<String> present(VolumeItem replica) throws IOException {
        List<String> here = replica.getSnapshotsCount() > 0 && areSupported(replica)
                ? store.backend(replica).snapshots(replica.getCopy())
                : List.of();
        return replica.getSnapshotsList().stream().filter(here::contains).toList();
    }

    /** Returns the ids of the assigned snapshots that a replica can take. */
    List<String> lacking(VolumeItem replica) throws IOException {
        List<String> present = present(replica);
        return replica.getSnapshotsList().stream()
                .filter(id -> areSupported(replica) && !present.contains(id))
                .toList();
    }

    /** Deletes those that the volume no longer has, or that it had when this copy was the volume. */
    void deleteOthers(VolumeItem replica) throws IOException {
        List<String> wanted = present(replica);
        for (String id : store.backend(replica).snapshots(replica.getCopy())) {
            if (!wanted.contains(id) && !id.startsWith(VolumeStore.TEMPORARY)) {
                store.backend(replica).deleteSnapshot(replica.getCopy(), id);
            }
        }
    }

    /** Throws unless a full copy leaves as much room again, because the replica's updates matter more. */
    void requireRoom(VolumeItem replica) throws IOException {
        long bytes = store.backend(replica).hasInstantSnapshots() ? 0 : 2 * DiskFiles.dataBytes(store.path(replica));
        if (!DiskReserve.hasRoom(store.path(replica), bytes)) {
            throw new IOException(
                    "The replica's pool lacks %d MiB. Free space there, or delete snapshots.".formatted(bytes >> 20));
        }
    }

    /**
     * Receives a snapshot with a {@link BlockSync}. It begins as a copy of the replica, so only their difference is
     * sent.
     */
    public void receive(VolumeItem replica, String id, TransferChannel channel) throws IOException {
        long bytes = BlockSync.acceptSize(channel, replica.getSize(), replica.getSize());
        Path snapshot = store.backend(replica).snapshotPath(replica.getCopy(), id);
        if (Files.exists(snapshot)) {
            DiskFiles.extend(snapshot, bytes);
            BlockSync.receive(snapshot, bytes, channel);
            return;
        }
        try (var unfinished = new VolumeStore.TemporarySnapshot(
                store, List.of(replica), VolumeStore.TEMPORARY + store.newVersion())) {
            store.snapshotQuiet(replica, unfinished.id());
            BlockSync.receive(unfinished.path(replica), bytes, channel);
            DurableFiles.move(unfinished.path(replica), snapshot);
        }
    }
}
