package dev.covey.agent.guests.volumes;

import dev.covey.model.disk.DurableFiles;
import dev.covey.model.guests.storage.UploadPosition;
import dev.covey.model.json.Json;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.UploadStep;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes the disks that clients upload into their volumes (decision 129). They arrive as raw bytes, so this worker
 * parses no image. After a crash, an upload goes on from its last sync. Thread-safe.
 */
final class VolumeUploads {

    private static final long SYNC_AFTER_BYTES = 64 << 20;

    /** Zeros of this size become holes. */
    private static final int BLOCK_BYTES = 64 << 10;

    private static final int MAX_RECORD_BYTES = 200;

    private final VolumeStore store;

    /** The uploads with data that is not synced, by the names of their copies. */
    private final Map<String, Unsynced> unsynced = new ConcurrentHashMap<>();

    private record Unsynced(UploadPosition position, long bytes) {}

    VolumeUploads(VolumeStore store) {
        this.store = store;
    }

    /** Carries out a step if it follows this worker's position, and returns the position afterwards. */
    UploadPosition apply(VolumeItem volume, UploadStep step, byte[] input) throws IOException {
        try (VolumeStore.Locks _ = store.lock(List.of(volume))) {
            if (!volume.getInstance().isEmpty() || store.isOpen(volume)) {
                throw new IOException("Volume '%s' is in use.".formatted(volume.getName()));
            }
            if (step.getKind() == UploadStep.Kind.WRITE && step.getAfter().isEmpty()) {
                unsynced.remove(volume.getCopy());
                DurableFiles.delete(record(volume));
            }
            Unsynced now = unsynced.containsKey(volume.getCopy())
                    ? unsynced.get(volume.getCopy())
                    : new Unsynced(durable(volume), 0);
            if (step.getKind() == UploadStep.Kind.REPORT
                    || !step.getAfter().equals(now.position().digest())) {
                return now.position();
            }
            // After a failed write or sync, only the durable position is certain.
            unsynced.remove(volume.getCopy());
            return step.getKind() == UploadStep.Kind.WRITE
                    ? write(volume, now, step.getOffset(), input)
                    : finish(volume, now.position(), input);
        }
    }

    private Path record(VolumeItem volume) {
        return store.records(volume.getCopy()).upload();
    }

    private UploadPosition durable(VolumeItem volume) {
        String[] words = SecretFile.readText(record(volume), MAX_RECORD_BYTES)
                .filter(text -> text.matches("[0-9]{1,15} [0-9a-f]{64}"))
                .orElse("0 ")
                .split(" ", -1);
        return new UploadPosition(Long.parseLong(words[0]), words[1]);
    }

    private UploadPosition write(VolumeItem volume, Unsynced before, long offset, byte[] data) throws IOException {
        try (DiskWriter disk = new DiskWriter(store.pathToOverwrite(volume))) {
            zeroUpTo(disk, volume, before.position(), offset, data.length);
            for (int at = 0; at < data.length; at += BLOCK_BYTES) {
                byte[] block = Arrays.copyOfRange(data, at, Math.min(at + BLOCK_BYTES, data.length));
                if (Arrays.equals(block, 0, block.length, DiskFiles.ZEROS, 0, block.length)) {
                    disk.zero(offset + at, block.length);
                } else {
                    disk.write(offset + at, block, block.length);
                }
            }
            var after = new Unsynced(before.position().after(offset, data), before.bytes() + data.length);
            if (after.bytes() < SYNC_AFTER_BYTES) {
                unsynced.put(volume.getCopy(), after);
            } else {
                sync(disk, volume, after.position());
            }
            return after.position();
        }
    }

    private UploadPosition finish(VolumeItem volume, UploadPosition position, byte[] firmwareVariables)
            throws IOException {
        try (DiskWriter disk = new DiskWriter(store.pathToOverwrite(volume))) {
            zeroUpTo(disk, volume, position, volume.getSize(), 0);
            sync(disk, volume, position);
        }
        store.firmware(volume).save(firmwareVariables);
        return position;
    }

    /** An earlier attempt may have written there, from a source that has changed since. */
    private static void zeroUpTo(DiskWriter disk, VolumeItem volume, UploadPosition from, long offset, int length)
            throws IOException {
        long gap = offset - from.position();
        if (gap < 0 || gap > UploadPosition.MAX_GAP_BYTES || offset + length > volume.getSize()) {
            throw new IOException("Chunks must be in order, at most 1 GiB apart, and cover the volume up to its end.");
        }
        if (gap > 0) {
            disk.zero(from.position(), gap);
        }
    }

    private void sync(DiskWriter disk, VolumeItem volume, UploadPosition position) throws IOException {
        disk.sync();
        DurableFiles.write(record(volume), Json.utf8(position.position() + " " + position.digest()));
    }
}
