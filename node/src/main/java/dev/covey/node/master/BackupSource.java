package dev.covey.node.master;

import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.master.cluster.backups.BackupJob;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.cluster.backups.DataBackup;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.BuildVersion;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.store.StoreView;
import dev.covey.store.EtcdStore;
import java.time.InstantSource;
import java.util.List;

/**
 * Supplies a master's keys and database contents to backups.
 *
 * @param time of the cluster
 */
record BackupSource(NodeContext context, EtcdStore store, InstantSource time) {

    BackupJob job(StoreSealer seals, List<DataBackup> data) {
        return new BackupJob(
                new BackupJob.Dependencies(
                        this::contents,
                        context.directory().root(),
                        new BackupTargetResolver(context.clock()),
                        seals,
                        context.ids()::secret),
                data);
    }

    /** Returns a snapshot with at least everything committed so far. */
    private BackupArchive contents() {
        NodeFile node = context.node();
        NodeKeyStore keyStore = context.store();

        StoreView view = store.confirmedView().toCompletableFuture().join();
        return new BackupArchive(
                new BackupArchive.Origin(node.clusterId(), node.nodeId(), time.instant(), BuildVersion.text()),
                keyStore.authorities(),
                keyStore.masterKeys(),
                view.keys(),
                consumer ->
                        store.readDisk(view, DiskRows.KEYS).forEach(row -> consumer.accept(row.key(), row.value())));
    }
}
