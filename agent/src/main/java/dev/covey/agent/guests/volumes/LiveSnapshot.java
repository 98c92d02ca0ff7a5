package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes a snapshot of volumes that a container is writing to. In a pool without instant snapshots, it copies a volume
 * first and its changes afterwards, so that only the last changes are left for the freeze. For one thread.
 */
final class LiveSnapshot implements AutoCloseable {
    private final VolumeStore store;
    private final List<VolumeItem> volumes;
    private final String id;

    /** The volumes whose changes are known. Each of the others gets its snapshot in the freeze. */
    private final Map<VolumeItem, ChangeTracker.Cursor> tracked = new HashMap<>();

    LiveSnapshot(VolumeStore store, List<VolumeItem> volumes, String id) {
        this.store = store;
        this.volumes = volumes;
        this.id = id;
    }

    /** Makes the first copies. */
    void begin() throws IOException {
        for (VolumeItem volume : volumes) {
            if (!store.backend(volume).hasInstantSnapshots()) {
                try {
                    tracked.put(volume, store.follow(volume));
                } catch (UnknownChangesException e) {
                    // The first copy still leaves less to write in the freeze.
                }
                store.snapshotQuiet(volume, id);
            }
        }
    }

    /** Copies the known changes, and returns their size in bytes. */
    long catchUp() throws IOException {
        long bytes = 0;
        for (Map.Entry<VolumeItem, ChangeTracker.Cursor> each :
                Map.copyOf(tracked).entrySet()) {
            VolumeItem volume = each.getKey();
            Path file = store.backend(volume).snapshotPath(volume.getCopy(), id);
            try (DiskWriter writer = new DiskWriter(file)) {
                BlockSet changed = each.getValue().take();
                DiskReader.copy(store.path(volume), changed, DiskFiles.size(file), writer);
                bytes += changed.bytes();
            } catch (UnknownChangesException e) {
                tracked.remove(volume);
            }
        }
        return bytes;
    }

    /** Completes the snapshot. The volumes must be frozen. */
    void finish() throws IOException {
        catchUp();
        for (VolumeItem volume : volumes) {
            if (!tracked.containsKey(volume)) {
                store.snapshotQuiet(volume, id);
            }
        }
    }

    @Override
    public void close() {
        tracked.values().forEach(ChangeTracker.Cursor::close);
    }
}
