package dev.covey.master.guests.backups;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Something that has backups in a repository, such as an instance or a project. */
public interface BackupSubject {

    /** Finds what another product adds to the backups of a schedule. */
    @FunctionalInterface
    interface Finder {
        /**
         * Returns what is to be saved now.
         *
         * @param named the instances that the schedule is limited to; empty if it saves everything
         */
        List<BackupSubject> find(
                Resources resources, Optional<List<Resource<WorkerInstanceSpec, InstanceStatus>>> named);
    }

    /** Returns what users call it, such as {@code project}. */
    String noun();

    String name();

    /** Returns how many of {@link #noun} it stands for. */
    default int count() {
        return 1;
    }

    /** Returns what the repository knows its backups by; see {@link dev.covey.wire.BackupOwners}. */
    String owner();

    /** Returns the ids of the volumes that its backup has. */
    Stream<String> volumes(Resources resources);

    /** Saves it, and returns the backup's id. Blocks. A resumed job calls this again. */
    String save(BackupRun run) throws IOException, InterruptedException;

    /** Learns that one of its backups was deleted, and when the newest one that is left was saved. Blocks. */
    default void afterDeletion(JobContext job, BackupServices services, Optional<Instant> newest)
            throws InterruptedException {}
}
