package dev.covey.node.recovery;

import dev.covey.model.cluster.access.SessionSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.contact.EpochClient.EpochReply;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.EtcdProgram;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.store.OfflineStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Three masters, of which {@code m3} is left; {@code m1} and {@code w1} are workers too. */
final class RecoveryFixture {

    static {
        // The code under test starts etcd, too.
        EtcdProgram.find();
    }

    static final Instant NOW = Instant.parse("2031-01-01T03:00:00Z");
    static final Instant LAST_WRITE = NOW.minusSeconds(600);
    static final String CLUSTER = "c0ffee00-0000-4000-8000-000000000001";
    static final MasterKeys KEYS = MasterKeys.generate(CLUSTER, NOW, IdGenerator.secure()::secret);

    /** The database of a cluster in use. */
    static KeySpace state() {
        MemoryStore store = MemoryStore.single("m3");
        ResourceSeeder seed = new ResourceSeeder(store);
        seed.cluster(CLUSTER)
                .node("m1", NodeRole.MASTER, NodeRole.WORKER)
                .node("m2", NodeRole.MASTER)
                .node("m3", NodeRole.MASTER)
                .node("w1", NodeRole.WORKER)
                .route("r1")
                .inbound("i-m1", "m1", "r1")
                .inbound("i-w1", "w1", "r1")
                .user("anna", 1, "r1")
                .create("session", new SessionSpec("admin", "0".repeat(64), NOW));
        for (int i = 0; i < 65; i++) {
            seed.create(
                    "join-" + i, JoinStringSpec.withoutApproval(Set.of(NodeRole.WORKER), "0".repeat(64), NOW, 1, ""));
        }
        seed.commit(new TransactionBuilder(store.view()).addAll(List.of(), List.of(ClusterTime.row(LAST_WRITE))));
        return store.view().keys();
    }

    static NodeFile node() {
        return new NodeFile(
                CLUSTER,
                "lab",
                "m3",
                "m3",
                Set.of(NodeRole.MASTER),
                "",
                List.of(new NodeLink(0, "m3.example", 0)),
                "m3.example",
                NodePorts.at(8440),
                "0.0.0.0",
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** What m3 has: no quorum, up to revision 100. */
    static LocalReplica own(Set<String> voters) {
        return new LocalReplica(1, false, voters, 100, Optional.of(LAST_WRITE), OptionalLong.of(300));
    }

    static RecoveryPlan.Other silent(String name) {
        return new RecoveryPlan.Other(
                new RecoveryPeer(name, name, List.of(), 0), new EpochReply.NoAnswer(name, "no answer"));
    }

    static RecoveryPlan.Other reachable(String name, ReplicaPosition position) {
        return new RecoveryPlan.Other(
                new RecoveryPeer(name, name, List.of(), 2),
                new EpochReply.Answer(name, position, OptionalLong.of(300)));
    }

    static ReplicaPosition reach(String name, long incarnation, boolean quorum, long revision) {
        return new ReplicaPosition(name, incarnation, quorum, "", 3, revision, Optional.empty(), List.of());
    }

    private RecoveryFixture() {}

    static OfflineStore offline() {
        return new OfflineStore(EtcdProgram.find(), "m3", KEYS.sealKeys());
    }

    /** Gives a data directory the identity and the keys of m3. */
    static void storeKeys(DataDirectory directory) {
        IdentityDirectory files = new IdentityDirectory(directory.pki());
        P256Key key = files.key();
        var order = CertificateTemplate.node(CLUSTER, "m3", key.publicKey(), Set.of(), Set.of());
        var chain = KEYS.authority().issue(order, NOW, IdGenerator.secure()::secret);
        files.store(new NodeIdentity(key, chain, TrustBundle.of(KEYS.authority().certificate())));
        new MasterKeyFiles(directory.pki()).store(KEYS, key);
    }
}
