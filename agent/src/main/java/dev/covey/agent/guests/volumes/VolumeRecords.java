package dev.covey.agent.guests.volumes;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.VolumeCopies;
import dev.covey.wire.v1.VolumeCopy;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The small files that a worker keeps about one copy of a volume, outside its pool. They make rollbacks and replica
 * updates atomic: an interrupted rollback or update is finished before the copy is used.
 *
 * @param directory belongs to this copy alone
 */
record VolumeRecords(Path directory) {

    private static final int MAX_RECORD_BYTES = 4096;

    /** Remembers the copy's pool, to delete the copy when no assignment names it any more. */
    void rememberPool(PoolItem pool) throws IOException {
        if (pool().filter(known -> known.getId().equals(pool.getId())).isEmpty()) {
            SecretFile.ensurePrivateDirectory(directory);
            SecretFile.write(directory.resolve("pool"), pool.toByteArray());
        }
    }

    /** A damaged record counts as lost. */
    Optional<PoolItem> pool() throws IOException {
        Optional<byte[]> bytes = SecretFile.read(directory.resolve("pool"), MAX_RECORD_BYTES);
        try {
            return bytes.isEmpty() ? Optional.empty() : Optional.of(PoolItem.parseFrom(bytes.get()));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    /** Remembers a size that the copy's disk has durably, in bytes. */
    void rememberSize(long bytes) {
        if (size() != bytes) {
            SecretFile.write(directory.resolve("size"), String.valueOf(bytes));
        }
    }

    private long size() {
        return SecretFile.readText(directory.resolve("size"), MAX_RECORD_BYTES)
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** Refuses a disk that has lost its end. Growing it to the volume's size would hide that. */
    void requireComplete(Path disk) throws IOException {
        if (DiskFiles.size(disk) < size()) {
            throw new IOException(
                    "Its data in %s is cut short. Restore it from a backup, or extend it to %d bytes to use what is left."
                            .formatted(disk, size()));
        }
    }

    /**
     * Returns which volume the copy is and how new it is; see {@link CopyIdentities}. A damaged record says nothing.
     */
    VolumeCopies identity() {
        try {
            return VolumeCopies.parseFrom(SecretFile.read(directory.resolve("identity"), MAX_RECORD_BYTES)
                    .orElse(new byte[0]));
        } catch (InvalidProtocolBufferException _) {
            return VolumeCopies.getDefaultInstance();
        }
    }

    /** Changes the copy's identity durably. Any thread may call it. */
    void updateIdentity(UnaryOperator<VolumeCopies> change) {
        synchronized (VolumeRecords.class) {
            VolumeCopies old = identity();
            VolumeCopies next = change.apply(old);
            if (!next.equals(old)) {
                SecretFile.ensurePrivateDirectory(directory);
                SecretFile.write(directory.resolve("identity"), next.toByteArray());
            }
        }
    }

    /** Returns the cluster time at which the data was last known to be current, in milliseconds; 0 if it never was. */
    long dataMillis() {
        return identity().getCopiesList().stream()
                .mapToLong(VolumeCopy::getDataMillis)
                .findFirst()
                .orElse(0);
    }

    void dated(long millis) {
        updateIdentity(old -> CopyIdentities.dated(old, millis));
    }

    /** Returns whether the copy is the volume itself, or was until a failover. It then takes no update. */
    boolean isPromoted() {
        return identity().getCopiesList().stream().anyMatch(entry -> entry.getRole() != VolumeCopy.Role.REPLICA);
    }

    /** Returns the directory with a tar file for each container that a failover has taken away from this copy. */
    Path containerFiles() {
        return directory.resolve("container-files");
    }

    Path firmwareVariables() {
        return directory.resolve("uefi");
    }

    /** Returns the file with the position up to which an upload is durable. */
    Path upload() {
        return directory.resolve("upload");
    }

    /** Returns whether {@link #finishPending} would write to the disk. */
    boolean hasPendingWrites() {
        return isRollingBack() || Files.exists(directory.resolve("journal"));
    }

    boolean isRollingBack() {
        return Files.exists(directory.resolve("rollback"));
    }

    /** Commits to a rollback, which {@link #finishPending} carries out. */
    void beginRollback(String snapshot) {
        SecretFile.write(directory.resolve("rollback"), snapshot);
    }

    /** Makes {@link #finishPending} delete a snapshot, until {@link #endSnapshot}. */
    void beginSnapshot(String id) {
        SecretFile.write(directory.resolve("snapshot"), id);
    }

    void endSnapshot() {
        SecretFile.delete(directory.resolve("snapshot"));
    }

    /** Returns a file that exists from the start of a format until its success. */
    Path formatting() {
        return directory.resolve("formatting");
    }

    /** Returns the file of the copy's {@link ChangeTracker}. */
    Path version() {
        return directory.resolve("version");
    }

    /** Returns the file of the {@link ReplicaScrubber}. */
    Path scrub() {
        return directory.resolve("scrub");
    }

    /** Returns the scratch file of an {@link OutgoingUpdate}. */
    Path spool() {
        return directory.resolve("spool");
    }

    private Path incomingJournal() {
        return directory.resolve("journal.new");
    }

    private Path ranges() {
        return directory.resolve("ranges");
    }

    /** Begins to collect a replica's update. The journal itself is one byte, which stands for the file of ranges. */
    RangeStream beginJournal() throws IOException {
        Files.write(incomingJournal(), new byte[1]);
        return new RangeStream(new DataOutputStream(
                new BufferedOutputStream(DiskReserve.newOutputStream(ranges()), DiskFiles.BLOCK_BYTES)));
    }

    /** Deletes what an update has collected. No committed update may be pending. */
    void discardJournal() throws IOException {
        DurableFiles.delete(incomingJournal());
        Files.deleteIfExists(ranges());
    }

    void syncIncomingJournal() throws IOException {
        if (Files.exists(incomingJournal())) {
            DurableFiles.sync(ranges());
            DurableFiles.sync(incomingJournal());
            DurableFiles.syncParent(incomingJournal());
        }
    }

    /** Commits to the collected update, if there is one. {@link #finishPending} carries it out. */
    void commitJournal() throws IOException {
        if (Files.exists(incomingJournal())) {
            DurableFiles.move(incomingJournal(), directory.resolve("journal"));
        }
    }

    /** Deletes a partial snapshot, and carries out a committed rollback or update. Can be repeated. */
    void finishPending(VolumeBackend backend, String copy) throws IOException {
        Optional<String> partial = SecretFile.readText(directory.resolve("snapshot"), MAX_RECORD_BYTES);
        if (partial.isPresent()) {
            backend.deleteSnapshot(copy, partial.get());
            endSnapshot();
        }
        Optional<String> snapshot = SecretFile.readText(directory.resolve("rollback"), MAX_RECORD_BYTES);
        if (snapshot.isPresent()) {
            DiskFiles.copy(backend.snapshotPath(copy, snapshot.get()), backend.path(copy));
            SecretFile.delete(directory.resolve("rollback"));
        }
        Path journal = directory.resolve("journal");
        if (Files.exists(journal)) {
            replay(journal, backend.path(copy));
            SecretFile.delete(journal);
        }
    }

    private void replay(Path journal, Path disk) throws IOException {
        try (DiskWriter target = new DiskWriter(disk)) {
            if (Files.size(journal) == 1) {
                RangeStream.read(ranges(), DiskFiles.size(disk), target);
            } else {
                replayBlocks(journal, target);
            }
            target.sync();
        }
    }

    /** Release 0.1.0 leaves pairs of an offset and a block. */
    private static void replayBlocks(Path journal, DiskSink target) throws IOException {
        byte[] block = new byte[DiskFiles.BLOCK_BYTES];
        try (DataInputStream in = new DataInputStream(Files.newInputStream(journal))) {
            for (long left = Files.size(journal) / (Long.BYTES + block.length); left > 0; left--) {
                long offset = in.readLong();
                in.readFully(block);
                target.write(offset, block, block.length);
            }
        }
    }

    void delete() throws IOException {
        // Pending work goes first, so that a crash cannot leave it without its pool.
        for (String name : List.of("journal", "rollback", "snapshot")) {
            DurableFiles.delete(directory.resolve(name));
        }
        DurableFiles.deleteTree(directory);
    }
}
