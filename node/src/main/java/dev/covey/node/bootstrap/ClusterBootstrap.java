package dev.covey.node.bootstrap;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import java.time.InstantSource;
import java.util.Set;

/** Creates a one-node cluster in an empty data directory. */
public final class ClusterBootstrap {

    private final InstantSource clock;
    private final IdGenerator ids;

    /** Creates a bootstrapper with a clock and a source of ids and secrets. */
    public ClusterBootstrap(InstantSource clock, IdGenerator ids) {
        this.clock = clock;
        this.ids = ids;
    }

    /**
     * Creates the keys, CA and node file, and stores the initial admin password for the first start. Erases the
     * directory on failure.
     */
    public NodeFile bootstrap(
            DataDirectory directory, String clusterName, NodePlan plan, Set<NodeRole> roles, String adminPassword) {
        directory.checkEmpty();
        DirectoryLock lock = directory.beginCreation();
        try (lock) {
            NodeFile node = node(clusterName, plan, roles);
            MasterKeys keys = MasterKeys.generate(node.clusterId(), clock.instant(), ids::secret);
            IdentityDirectory identities = new IdentityDirectory(directory.pki());
            P256Key key = identities.key();
            var order = CertificateTemplate.node(node.clusterId(), node.nodeId(), key.publicKey(), Set.of(), Set.of());
            var chain = keys.authority().issue(order, clock.instant(), ids::secret);
            var known = TrustBundle.of(keys.authority().certificate());
            identities.store(new NodeIdentity(key, chain, known));
            new MasterKeyFiles(directory.pki()).store(keys, key);
            SecretFile.write(directory.adminPassword(), adminPassword + "\n");
            directory.write(node);
            return node;
        } catch (RuntimeException e) {
            directory.erase();
            throw e;
        }
    }

    private NodeFile node(String clusterName, NodePlan plan, Set<NodeRole> roles) {
        return new NodeFile(
                ids.id(),
                clusterName,
                ids.id(),
                plan.name(),
                roles,
                plan.zone(),
                plan.links(),
                plan.publicAddress(),
                plan.ports(),
                plan.listen(),
                plan.certificate().map(f -> f.toAbsolutePath().toString()),
                plan.certificateKey().map(f -> f.toAbsolutePath().toString()),
                true);
    }
}
