package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.ChangeTracker;
import java.io.IOException;

/** Lets a caller copy other data of a guest from the same moment as a snapshot of its volumes. */
@FunctionalInterface
public interface SnapshotMoment {
    /** For a snapshot of volumes alone. */
    SnapshotMoment ALONE = ChangeTracker.DiskWork::run;

    /** Runs the step that fixes the snapshot's content. No file system is frozen before or after that step. */
    void around(ChangeTracker.DiskWork step) throws IOException;
}
