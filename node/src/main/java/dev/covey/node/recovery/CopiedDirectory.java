package dev.covey.node.recovery;

import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.InstallDirectory;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.store.OfflineStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

/**
 * Reads a copy of a stopped single-master data directory as a backup. One of several masters may lack acknowledged
 * writes, so its directory needs quorum recovery instead.
 */
public record CopiedDirectory(DataDirectory copy) {

    /** Returns the contents without changing the copy. */
    public BackupArchive read() {
        NodeFile node =
                copy.node().filter(NodeFile::master).orElseThrow(() -> refused("it does not belong to a master"));
        try (DirectoryLock _ = copy.lock()) {
            OfflineStore.Contents survivor =
                    new OfflineStore(InstallDirectory.etcd(), node.nodeId()).read(copy.store());
            if (!survivor.voters().equals(Set.of(node.nodeId()))) {
                throw refused("its master was one of several. Put it in the place of the data directory"
                        + " and run 'covey quorum recover'");
            }
            NodeIdentity identity =
                    new IdentityDirectory(copy.pki()).load().orElseThrow(() -> refused("its keys are missing"));
            MasterKeys keys = new MasterKeyFiles(copy.pki())
                    .load(identity.key(), identity.authorities())
                    .orElseThrow(() -> refused("the masters' keys are missing"));
            Instant changed =
                    ClusterTime.read(new KeySpaceView(survivor.keys())).orElse(Instant.EPOCH);
            BackupArchive.Origin origin = new BackupArchive.Origin(node.clusterId(), node.nodeId(), changed, "");
            return new BackupArchive(origin, identity.authorities(), keys, survivor.keys());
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
