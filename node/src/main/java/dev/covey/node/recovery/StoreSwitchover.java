package dev.covey.node.recovery;

import dev.covey.master.cluster.recovery.NewEpoch;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.store.OfflineStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Replaces a master's database with the recovered one and keeps the old copy. The caller must hold the data directory's
 * lock. Every node start calls {@link #finish()} to complete an interrupted switch.
 */
public record StoreSwitchover(DataDirectory directory) {

    private Path fresh() {
        return directory.root().resolve("store-recovering");
    }

    /** Exists once the new database is complete, and names where the old one goes. */
    private Path marker() {
        return directory.root().resolve("store-recovered");
    }

    /** Completes an interrupted switch, if any. */
    public void finish() {
        try {
            if (Files.exists(marker())) {
                exchange();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Creates a single-master database from this replica and returns the old one's new path. */
    public Path begin(RecoveryPlan plan, OfflineStore.Contents survivor, Instant now, IdGenerator ids) {
        NodeFile node = plan.node();
        try {
            long incarnation = StoreIncarnation.choose(survivor.keys(), now, ids);
            KeySpace state =
                    epoch(recovery(plan, survivor, incarnation, now), ids).after(survivor.keys());
            new StoppedMaster(directory, node.nodeId()).store().create(fresh(), state, survivor.diskRows(), ids);
            Path kept = directory.root().resolve("store-before-epoch-" + Epoch.name(incarnation));
            SecretFile.write(marker(), kept.getFileName() + "\n");
            exchange();
            return kept;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void exchange() throws IOException {
        Path kept = directory.root().resolve(Files.readString(marker()).strip());
        if (Files.exists(fresh())) {
            if (Files.exists(directory.store())) {
                DurableFiles.move(directory.store(), kept);
            }
            DurableFiles.move(fresh(), directory.store());
        }
        SecretFile.delete(marker());
    }

    private static NewEpoch epoch(RecoveryRecord recovery, IdGenerator ids) {
        String source = "what master '%s' had".formatted(recovery.name());
        return new NewEpoch(
                recovery, "quorum.recover", "quorum_recovered", source, ids, AllProducts.DEFAULT::beginEpoch);
    }

    private static RecoveryRecord recovery(
            RecoveryPlan plan, OfflineStore.Contents survivor, long incarnation, Instant now) {
        NodeFile node = plan.node();

        return new RecoveryRecord(
                incarnation,
                RecoveryRecord.time(new KeySpaceView(survivor.keys()), now),
                "root@" + node.name(),
                node.nodeId(),
                node.name(),
                plan.others().stream()
                        .map(other -> other.candidate())
                        .map(lost -> new RecoveryRecord.Lost(lost.id(), lost.name()))
                        .toList(),
                new RecoveryRecord.LogPosition(
                        survivor.committed(), survivor.keys().revision()));
    }

    private ProblemException unusable(IOException e) {
        return new ProblemException(new Problem.Failed(
                "store_unusable",
                "Cannot write to %s: %s. Check the disk, then start the node or try again."
                        .formatted(directory.root(), e)));
    }
}
