package dev.covey.master.cluster.backups;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.cluster.BackupSchedule;
import java.util.Optional;

/** Adds a product's data to the backups of the cluster. Its methods block, and are for the job's thread. */
public interface DataBackup {
    /** Adds to the cluster's records what a restore needs in order to find the data. Called before they are saved. */
    void prepare(JobContext job, BackupSchedule.BackupPlace place) throws InterruptedException;

    /** Saves the data, and says what that was, such as "2 projects"; empty if there is none. */
    Optional<String> save(JobContext job, BackupSchedule.BackupPlace place) throws InterruptedException;
}
