package dev.covey.node.master;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/** The first rows of a new cluster: itself, its first node, its first administrator. */
final class InitialRows {

    /** The name of the first administrator. */
    static final String ADMIN = "admin";

    private static final int DEFAULT_COEFFICIENT_MILLI = 1000;

    private InitialRows() {}

    /** Returns the transaction that initializes the store, or empty if it is initialized. */
    static Optional<StoreTransaction> of(
            StoreView view, NodeFile node, String keyPin, String passwordHash, Instant now, IdGenerator ids) {
        if (view.get(new Key(CoreKinds.CLUSTER, node.clusterId()).specRow()).isPresent()) {
            return Optional.empty();
        }
        TransactionBuilder builder = new TransactionBuilder(view);
        builder.create(
                ResourceMeta.first(node.clusterId(), node.clusterName(), now),
                OwnClusterSpec.initial(node.clusterName()));
        builder.create(ResourceMeta.first(node.nodeId(), node.name(), now), first(node, keyPin));
        builder.create(ResourceMeta.first(ids.id(), ADMIN, now), new AdminSpec(AccessRole.ADMIN, passwordHash, false));
        FeatureLevel.latest().addTo(builder);
        builder.audit(
                TimeOrderedIds.id(now, ids),
                now,
                new AuditSpec("root@" + node.name(), "cluster.create", "", node.clusterName()));
        return Optional.of(StoreTransaction.of(builder.conditions(), builder.changes(), "genesis", "new cluster"));
    }

    private static NodeSpec first(NodeFile node, String keyPin) {
        return new NodeSpec(
                node.roles(),
                node.zone(),
                node.links(),
                node.publicAddress(),
                node.ports(),
                keyPin,
                NodeSpec.Availability.ACTIVE,
                DEFAULT_COEFFICIENT_MILLI);
    }
}
