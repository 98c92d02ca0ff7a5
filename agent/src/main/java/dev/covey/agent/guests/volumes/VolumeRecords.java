package dev.covey.agent.guests.volumes;

import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.PoolItem;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * The small files that a worker keeps about one copy of a volume, outside its pool. They make rollbacks and replica
 * updates atomic: an interrupted one is finished before the copy is used.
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

    /** Returns the cluster time of a replica's data in milliseconds; 0 while it has none. */
    long replicatedMillis() {
        return SecretFile.readText(directory.resolve("replicated"), MAX_RECORD_BYTES)
                .map(Long::parseLong)
                .orElse(0L);
    }

    void replicated(long millis) {
        SecretFile.write(directory.resolve("replicated"), String.valueOf(millis));
    }

    /** Records that a replica has become the volume. It then never takes an update again. */
    void promote() {
        if (Files.exists(directory.resolve("replicated")) && !isPromoted()) {
            SecretFile.write(directory.resolve("promoted"), "");
        }
    }

    boolean isPromoted() {
        return Files.exists(directory.resolve("promoted"));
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

    /** Commits to the collected update, which {@link #finishPending} carries out. */
    void commitJournal() throws IOException {
        DurableFiles.move(incomingJournal(), directory.resolve("journal"));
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
