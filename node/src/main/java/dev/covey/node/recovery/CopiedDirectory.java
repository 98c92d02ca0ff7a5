package dev.covey.node.recovery;

import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.store.OfflineStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

/**
 * Reads a copy of a stopped single-master data directory as a backup. A master in a cluster with several masters may
 * lack acknowledged writes, so its directory needs quorum recovery instead.
 */
public record CopiedDirectory(DataDirectory copy) {

    /** Returns the contents without changing the copy. */
    public BackupArchive read() {
        NodeFile node =
                copy.node().filter(NodeFile::master).orElseThrow(() -> refused("it does not belong to a master"));
        try (DirectoryLock _ = copy.lock()) {
            NodeIdentity identity =
                    new IdentityDirectory(copy.pki()).load().orElseThrow(() -> refused("its keys are missing"));
            StoppedMaster master = new StoppedMaster(copy, node.nodeId());
            OfflineStore.Contents survivor = master.store().read(copy.store());
            if (!survivor.voters().equals(Set.of(node.nodeId()))) {
                throw refused("its master was one of several. Put it in the place of the data directory"
                        + " and run 'covey quorum recover'");
            }
            Instant changed =
                    ClusterTime.read(new KeySpaceView(survivor.keys())).orElse(Instant.EPOCH);
            BackupArchive.Origin origin = new BackupArchive.Origin(node.clusterId(), node.nodeId(), changed, "");
            return new BackupArchive(
                    origin, identity.authorities(), master.keys(), survivor.keys(), survivor.diskRows());
        }
    }

    private ProblemException refused(String why) {
        Path place = copy.root();
        return new ProblemException(new Problem.Conflict(
                "copy_unusable",
                "Cannot restore from %s, which must be a copy of the data directory of a cluster's only master: %s."
                        .formatted(place, why)));
    }
}
