package dev.covey.agent.guests.volumes;

import dev.covey.model.StoredAt;
import dev.covey.pki.secretfile.SecretFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Makes the update of several replicas atomic. Each replica collects its part in a journal. One file then commits to
 * all journals, and what a crash interrupts after that is finished before any of the replicas is used. Thread-safe.
 */
final class ReplicaUpdates {
    private static final String SUFFIX = ".update";
    private static final int MAX_BYTES = 1 << 20;

    private final Path directory;
    private final Function<String, VolumeRecords> records;

    /** The copies that take part, and the cluster time of their new data in milliseconds. */
    @StoredAt("file/replica-update")
    record CommittedUpdate(List<String> copies, long dataMillis) {}

    /** Keeps its files in a directory that exists. {@code records} returns those of a copy by its name. */
    ReplicaUpdates(Path directory, Function<String, VolumeRecords> records) {
        this.directory = directory;
        this.records = records;
    }

    /** Commits to the incoming journals of these copies. A copy that was filled in place has none. */
    synchronized void commit(List<String> copies, long dataMillis) throws IOException {
        for (String copy : copies) {
            records.apply(copy).syncIncomingJournal();
        }
        SecretFile.writeJson(directory.resolve(copies.getFirst() + SUFFIX), new CommittedUpdate(copies, dataMillis));
    }

    /** Hands each committed update to its copies, which then apply it in {@link VolumeRecords#finishPending}. */
    synchronized void distribute() throws IOException {
        for (File file : Objects.requireNonNullElse(
                directory.toFile().listFiles((_, name) -> name.endsWith(SUFFIX)), new File[0])) {
            CommittedUpdate update = SecretFile.readJson(file.toPath(), MAX_BYTES, CommittedUpdate.class)
                    .orElseThrow();
            for (String copy : update.copies()) {
                records.apply(copy).commitJournal();
                records.apply(copy).dated(update.dataMillis());
            }
            SecretFile.delete(file.toPath());
        }
    }
}
