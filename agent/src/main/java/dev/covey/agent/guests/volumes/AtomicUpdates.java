package dev.covey.agent.guests.volumes;

import dev.covey.model.StoredAt;
import dev.covey.pki.secretfile.SecretFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes a change to several copies atomic: the update of replicas from their journals, or a rollback. One file commits
 * to all parts, and what a crash interrupts after that is finished before any of the copies is used. Thread-safe.
 */
final class AtomicUpdates {
    private static final String SUFFIX = ".update";
    private static final int MAX_BYTES = 1 << 20;

    private final Path directory;
    private final Function<String, VolumeRecords> records;

    /**
     * A change that must be carried out.
     *
     * @param dataMillis the cluster time of the replicas' new data
     * @param snapshot the id of the snapshot to which the copies roll back; absent for an update of replicas
     */
    @StoredAt("file/replica-update")
    record CommittedUpdate(List<String> copies, long dataMillis, Optional<String> snapshot) {}

    /** Keeps its files in a directory that exists. {@code records} returns those of a copy by its name. */
    AtomicUpdates(Path directory, Function<String, VolumeRecords> records) {
        this.directory = directory;
        this.records = records;
    }

    /** Commits to the incoming journals of these copies. A copy that was filled in place has none. */
    void commit(List<String> copies, long dataMillis) throws IOException {
        for (String copy : copies) {
            records.apply(copy).syncIncomingJournal();
        }
        commit(new CommittedUpdate(copies, dataMillis, Optional.empty()));
    }

    private synchronized void commit(CommittedUpdate update) {
        SecretFile.writeJson(directory.resolve(update.copies().getFirst() + SUFFIX), update);
    }

    /** Commits to the rollback of these copies to their snapshots with this id. */
    void commitRollback(List<String> copies, String snapshot) {
        commit(new CommittedUpdate(copies, 0, Optional.of(snapshot)));
    }

    /** Hands each committed update to its copies, which then apply it in {@link VolumeRecords#finishPending}. */
    synchronized void distribute() throws IOException {
        for (File file : Objects.requireNonNullElse(
                directory.toFile().listFiles((_, name) -> name.endsWith(SUFFIX)), new File[0])) {
            CommittedUpdate update = SecretFile.readJson(file.toPath(), MAX_BYTES, CommittedUpdate.class)
                    .orElseThrow();
            for (String copy : update.copies()) {
                if (update.snapshot().isPresent()) {
                    records.apply(copy).beginRollback(update.snapshot().get());
                } else {
                    records.apply(copy).commitJournal();
                    records.apply(copy).dated(update.dataMillis());
                }
            }
            SecretFile.delete(file.toPath());
        }
    }
}
