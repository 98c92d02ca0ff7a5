package dev.covey.agent.guests.volumes;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.VolumeCopies;
import dev.covey.wire.v1.VolumeCopy;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
        if (!Files.exists(directory.resolve("pool"))) {
            SecretFile.ensurePrivateDirectory(directory);
            SecretFile.write(directory.resolve("pool"), pool.toByteArray());
        }
    }

    Optional<PoolItem> pool() throws IOException {
        Optional<byte[]> bytes = SecretFile.read(directory.resolve("pool"), MAX_RECORD_BYTES);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(PoolItem.parseFrom(bytes.get()));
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

    /** Returns whether the copy is or was the volume itself. It then never takes a replica's update again. */
    boolean isPromoted() {
        return identity().getCopiesList().stream().anyMatch(entry -> entry.getRole() != VolumeCopy.Role.REPLICA);
    }

    Path firmwareVariables() {
        return directory.resolve("uefi");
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

    /** Returns the file that collects a replica's update: pairs of an offset and a block. */
    Path incomingJournal() {
        return directory.resolve("journal.new");
    }

    void syncIncomingJournal() throws IOException {
        if (Files.exists(incomingJournal())) {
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

    private static void replay(Path journal, Path disk) throws IOException {
        byte[] block = new byte[DiskFiles.BLOCK_BYTES];
        try (DataInputStream in = new DataInputStream(Files.newInputStream(journal));
                FileChannel target = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            for (long left = Files.size(journal) / (Long.BYTES + block.length); left > 0; left--) {
                long offset = in.readLong();
                in.readFully(block);
                DiskFiles.write(target, offset, block, Long.MAX_VALUE);
            }
            target.force(true);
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
