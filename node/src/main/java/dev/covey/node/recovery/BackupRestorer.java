package dev.covey.node.recovery;

import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.master.cluster.recovery.NewEpoch;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.contact.EpochClient;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.program.InstallDirectory;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.runtime.store.StoreView;
import dev.covey.store.OfflineStore;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Restores a backup into an empty data directory as a single-master cluster. This machine takes the id of the master
 * that wrote the backup, so workers recognize it. It gets a new key, which locks out the old machine.
 *
 * @param clock this machine's clock
 */
public record BackupRestorer(DataDirectory directory, InstantSource clock, IdGenerator ids) {

    /** Adds rows to the first state of a restored cluster. */
    @FunctionalInterface
    public interface FirstRows {
        /** Adds none. */
        FirstRows NONE = (_, _, _) -> {};

        /** Is given the state so far, and the cluster's time. */
        void add(Resources restored, TransactionBuilder builder, Instant now);
    }

    /** Restores the backup; undoes its work on failure. A deleted cluster's directory is reused. */
    public NodeFile restore(BackupArchive archive, NodePlan plan, FirstRows more) {
        StoreView view = new KeySpaceView(archive.state());
        new StoreCapacity(plan.name(), Runtime.getRuntime().maxMemory())
                .tooSmallFor(view)
                .or(() -> FeatureLevel.of(view).refusal(BuildVersion.text()))
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
        boolean retired = directory.isRetired();
        if (!retired) {
            directory.checkEmpty();
        }
        DirectoryLock lock = directory.beginCreation();
        try (lock) {
            Resource<NodeSpec, NodeStatus> old = resources(archive.state())
                    .require(CoreKinds.NODE, archive.origin().node());
            NodeFile node = node(archive, old, plan);
            P256Key key = identity(archive);
            KeySpace state = state(archive, node, key.pin(), more);
            new OfflineStore(
                            InstallDirectory.etcd(),
                            node.nodeId(),
                            archive.keys().sealKeys())
                    .create(directory.store(), state, archive.diskRows(), ids);
            directory.write(node);
            return node;
        } catch (RuntimeException e) {
            if (retired) {
                directory.eraseMaster();
            } else {
                directory.erase();
            }
            throw e;
        }
    }

    /**
     * Returns the name of a master of the backup's cluster that still answers with a quorum. Blocks for some seconds.
     */
    public Optional<String> runningMaster(BackupArchive archive) {
        List<RecoveryPeer> masters = RecoveryPeer.of(resources(archive.state()), "");
        P256Key key = P256Key.generate();
        var replies = new EpochClient(issue(archive, key))
                .ask(masters.stream().map(RecoveryPeer::masterAddress).toList());
        return IntStream.range(0, masters.size())
                .filter(i -> replies.get(i) instanceof EpochClient.EpochReply.Answer answer
                        && answer.staleSeconds().isEmpty())
                .mapToObj(i -> masters.get(i).name())
                .findFirst();
    }

    private NodeIdentity issue(BackupArchive archive, P256Key key) {
        var order = CertificateTemplate.node(
                archive.origin().cluster(), archive.origin().node(), key.publicKey(), Set.of(), Set.of());
        return new NodeIdentity(
                key, archive.keys().authority().issue(order, clock.instant(), ids::secret), archive.authorities());
    }

    /** Returns the public address of the master that wrote the backup. */
    public static String formerAddress(BackupArchive archive) {
        return resources(archive.state())
                .require(CoreKinds.NODE, archive.origin().node())
                .spec()
                .publicAddress();
    }

    private static Resources resources(KeySpace state) {
        return new Resources(new KeySpaceView(state));
    }

    /** Combines the old node's identity with this machine's addresses. */
    private static NodeFile node(BackupArchive archive, Resource<NodeSpec, NodeStatus> old, NodePlan plan) {
        String cluster = resources(archive.state()).list(CoreKinds.OWN_CLUSTER).stream()
                .findFirst()
                .orElseThrow()
                .name();
        return new NodeFile(
                archive.origin().cluster(),
                cluster,
                old.id(),
                old.name(),
                old.spec().roles(),
                old.spec().zone(),
                plan.links(),
                plan.publicAddress(),
                plan.ports(),
                plan.listen(),
                plan.certificate().map(file -> file.toAbsolutePath().toString()),
                plan.certificateKey().map(file -> file.toAbsolutePath().toString()),
                false);
    }

    private P256Key identity(BackupArchive archive) {
        IdentityDirectory identities = new IdentityDirectory(directory.pki());
        P256Key key = identities.key();
        identities.store(issue(archive, key));
        new MasterKeyFiles(directory.pki()).store(archive.keys(), key);
        return key;
    }

    private KeySpace state(BackupArchive archive, NodeFile node, String keyPin, FirstRows more) {
        RecoveryRecord recovery = recovery(archive, node);
        String source = "the backup of %s on '%s'"
                .formatted(archive.origin().savedAt().truncatedTo(ChronoUnit.SECONDS), node.name());
        NewEpoch epoch = new NewEpoch(
                recovery, "backup.restore", "backup_restored", source, ids, AllProducts.DEFAULT::beginEpoch);
        KeySpace first = epoch.after(archive.state());
        Resources current = resources(first);
        Resource<NodeSpec, NodeStatus> old = current.require(CoreKinds.NODE, node.nodeId());
        NodeSpec was = old.spec();
        NodeSpec spec = new NodeSpec(
                        was.roles(),
                        was.zone(),
                        node.links(),
                        node.publicAddress(),
                        node.ports(),
                        keyPin,
                        was.availability(),
                        was.coefficientMilli())
                .withPurposes(was.purposes())
                .withTrafficQuota(was.trafficQuota());
        TransactionBuilder builder = new TransactionBuilder(current.view()).update(old, spec);
        underWay(current).forEach(builder::delete);
        more.add(current, builder, recovery.at());
        return first.apply(PreparedTransaction.writes(first, builder.changes()));
    }

    /** Returns the unfinished operations, including the backup itself; their outcome is unknown. */
    private static List<? extends Resource<?, ?>> underWay(Resources resources) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(o -> o.status()
                        .map(OperationStatus::state)
                        .filter(s -> s.ended())
                        .isEmpty())
                .toList();
    }

    private RecoveryRecord recovery(BackupArchive archive, NodeFile node) {
        Resources resources = resources(archive.state());
        KeySpaceView view = new KeySpaceView(archive.state());

        return new RecoveryRecord(
                StoreIncarnation.choose(archive.state(), clock.instant(), ids),
                RecoveryRecord.time(view, clock.instant()),
                "root@" + node.name(),
                node.nodeId(),
                node.name(),
                RecoveryPeer.of(resources, node.nodeId()).stream()
                        .map(lost -> new RecoveryRecord.Lost(lost.id(), lost.name()))
                        .toList(),
                new RecoveryRecord.LogPosition(view.revision(), view.revision()));
    }
}
