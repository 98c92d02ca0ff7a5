package dev.covey.dist.node;

import dev.covey.dist.directory.NodeFile;
import dev.covey.dist.program.Version;
import dev.covey.master.backup.BackupJob;
import dev.covey.master.backup.Places;
import dev.covey.master.backup.archive.Archive;
import dev.covey.master.command.Seals;
import dev.covey.runtime.store.View;
import dev.covey.store.EtcdStore;
import java.time.InstantSource;

/**
 * Gives backups what only the process of a master has: its keys and all of its database.
 *
 * @param time of the cluster
 */
record Saving(Surroundings around, EtcdStore store, InstantSource time) {

    BackupJob job(Seals seals) {
        return new BackupJob(
                new BackupJob.Ports(
                        this::contents,
                        around.directory().root(),
                        new Places(around.clock()),
                        seals,
                        around.ids()::secret));
    }

    /** What is committed now, and perhaps something after it. */
    private Archive contents() {
        NodeFile node = around.node();
        Identity identity = around.identity();

        View view = store.confirmedView().toCompletableFuture().join();
        return new Archive(
                new Archive.Origin(node.clusterId(), node.nodeId(), time.instant(), Version.text()),
                identity.authorities(),
                identity.masterKeys(),
                view.keys());
    }
}
