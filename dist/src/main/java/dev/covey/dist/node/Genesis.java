package dev.covey.dist.node;

import dev.covey.dist.directory.NodeFile;
import dev.covey.model.AdminSpec;
import dev.covey.model.AuditSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.NodeSpec;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.AccessRole;
import dev.covey.runtime.ids.Ids;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Ordered;
import dev.covey.runtime.store.Transaction;
import dev.covey.runtime.store.View;
import java.time.Instant;
import java.util.Optional;

/** The first rows of a new cluster: itself, its first node, its first administrator. */
final class Genesis {

    private static final int WHOLE = 1000;

    private Genesis() {}

    /** Returns the transaction that initializes the store, or empty if it is initialized. */
    static Optional<Transaction> of(
            View view, NodeFile node, String keyPin, String passwordHash, Instant now, Ids ids) {
        if (view.get(new Key(Kind.CLUSTER, node.clusterId()).specRow()).isPresent()) {
            return Optional.empty();
        }
        Draft draft = new Draft(view);
        draft.create(
                ResourceMeta.first(node.clusterId(), node.clusterName(), now),
                OwnClusterSpec.initial(node.clusterName()));
        draft.create(ResourceMeta.first(node.nodeId(), node.name(), now), first(node, keyPin));
        draft.create(
                ResourceMeta.first(ids.id(), "admin", now),
                new AdminSpec(AccessRole.ADMIN, passwordHash, false));
        draft.audit(
                Ordered.id(now, ids),
                now,
                new AuditSpec("root@" + node.name(), "cluster.create", "", node.clusterName()));
        return Optional.of(
                Transaction.of(draft.conditions(), draft.changes(), "genesis", "new cluster"));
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
                WHOLE);
    }
}
