package dev.covey.node.recovery;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.program.InstallDirectory;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.x509.P256Key;
import dev.covey.store.OfflineStore;
import java.util.List;
import java.util.stream.Stream;

/** The database and the keys in the data directory of a master that does not run. */
public record StoppedMaster(DataDirectory directory, String node) {

    /**
     * Returns the keys that only masters hold.
     *
     * @throws ProblemException if they are missing or damaged
     */
    MasterKeys keys() {
        IdentityDirectory files = new IdentityDirectory(directory.pki());
        NodeIdentity identity = files.load().orElseThrow(this::missing);
        List<P256Key> own = Stream.concat(Stream.of(identity.key()), files.pendingKey().stream())
                .toList();
        return new MasterKeyFiles(directory.pki())
                .load(own, identity.authorities())
                .orElseThrow(this::missing);
    }

    /**
     * Returns access to the database.
     *
     * @throws ProblemException if the keys are missing or damaged
     */
    public OfflineStore store() {
        return new OfflineStore(InstallDirectory.etcd(), node, keys().sealKeys());
    }

    private ProblemException missing() {
        return new ProblemException(new Problem.Failed(
                "master_keys_missing",
                "The masters' keys are missing from %s, so its database cannot be read. Use another master or a backup."
                        .formatted(directory.pki())));
    }
}
