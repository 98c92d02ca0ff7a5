package dev.covey.model.cluster;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Type;
import dev.covey.model.TypedKind;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.SessionSpec;
import dev.covey.model.cluster.access.TokenSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.util.List;

/** The kinds of resources that the cluster core stores. */
public final class CoreKinds {
    public static final TypedKind<ClusterSpec, ClusterStatus> CLUSTER =
            new TypedKind<>("cluster", "clusters", ClusterSpec.class, ClusterStatus.class, Kind.Trait.CLAIMS);
    public static final TypedKind<NodeSpec, NodeStatus> NODE =
            new TypedKind<>("node", "nodes", NodeSpec.class, NodeStatus.class, Kind.Trait.CLAIMS);
    public static final TypedKind<JoinStringSpec, JoinStringStatus> JOIN_STRING =
            new TypedKind<>("join-string", "join-strings", JoinStringSpec.class, JoinStringStatus.class);
    public static final TypedKind<OperationSpec, OperationStatus> OPERATION =
            new TypedKind<>("operation", "operations", OperationSpec.class, OperationStatus.class);
    public static final TypedKind<EventSpec, NoStatus> EVENT =
            new TypedKind<>("event", "events", EventSpec.class, NoStatus.class, Kind.Trait.UNNAMED);
    public static final TypedKind<AdminSpec, NoStatus> ADMIN =
            new TypedKind<>("admin", "admins", AdminSpec.class, NoStatus.class);
    public static final TypedKind<SessionSpec, NoStatus> SESSION =
            new TypedKind<>("session", "sessions", SessionSpec.class, NoStatus.class, Kind.Trait.UNNAMED);
    public static final TypedKind<TokenSpec, NoStatus> TOKEN =
            new TypedKind<>("token", "tokens", TokenSpec.class, NoStatus.class);
    public static final TypedKind<AuditSpec, NoStatus> AUDIT =
            new TypedKind<>("audit", "audit", AuditSpec.class, NoStatus.class, Kind.Trait.UNNAMED);

    public static final TypedKind<WebhookSpec, NoStatus> WEBHOOK =
            new TypedKind<>("webhook", "webhooks", WebhookSpec.class, NoStatus.class);

    public static final TypedKind<TrashSpec, NoStatus> TRASH =
            new TypedKind<>("trash", "trash", TrashSpec.class, NoStatus.class, Kind.Trait.UNNAMED, Kind.Trait.NUMEROUS);

    /** Selects the cluster that the store belongs to. */
    public static final Type<OwnClusterSpec, ClusterStatus> OWN_CLUSTER = CLUSTER.variant(OwnClusterSpec.class);

    /** All kinds of this class. */
    public static final List<Kind> ALL =
            List.of(CLUSTER, NODE, JOIN_STRING, OPERATION, EVENT, ADMIN, SESSION, TOKEN, AUDIT, WEBHOOK, TRASH);

    private CoreKinds() {}
}
