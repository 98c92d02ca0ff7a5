package dev.covey.model;

/** A type token that pairs a resource kind with its spec and status classes, so that reads return typed records. */
public record Type<S extends ResourceSpec, T extends ResourceStatus>(Kind kind, Class<S> spec, Class<T> status) {

    // A type whose spec is one variant of its kind selects only the resources of that variant.
    public static final Type<ClusterSpec, ClusterStatus> CLUSTER =
            new Type<>(Kind.CLUSTER, ClusterSpec.class, ClusterStatus.class);
    public static final Type<OwnClusterSpec, ClusterStatus> OWN_CLUSTER =
            new Type<>(Kind.CLUSTER, OwnClusterSpec.class, ClusterStatus.class);
    public static final Type<NodeSpec, NodeStatus> NODE = new Type<>(Kind.NODE, NodeSpec.class, NodeStatus.class);
    public static final Type<JoinStringSpec, JoinStringStatus> JOIN_STRING =
            new Type<>(Kind.JOIN_STRING, JoinStringSpec.class, JoinStringStatus.class);
    public static final Type<InboundSpec, InboundStatus> INBOUND =
            new Type<>(Kind.INBOUND, InboundSpec.class, InboundStatus.class);
    public static final Type<SplitListSpec, SplitListStatus> SPLIT_LIST =
            new Type<>(Kind.SPLIT_LIST, SplitListSpec.class, SplitListStatus.class);
    public static final Type<RouteSpec, RouteStatus> ROUTE = new Type<>(Kind.ROUTE, RouteSpec.class, RouteStatus.class);
    public static final Type<UserSpec, UserStatus> USER = new Type<>(Kind.USER, UserSpec.class, UserStatus.class);
    public static final Type<PlanSpec, NoStatus> PLAN = new Type<>(Kind.PLAN, PlanSpec.class, NoStatus.class);
    public static final Type<ImageSpec, NoStatus> IMAGE = new Type<>(Kind.IMAGE, ImageSpec.class, NoStatus.class);
    public static final Type<PanelSpec, NoStatus> PANEL = new Type<>(Kind.PANEL, PanelSpec.class, NoStatus.class);
    public static final Type<FlavorSpec, NoStatus> FLAVOR = new Type<>(Kind.FLAVOR, FlavorSpec.class, NoStatus.class);
    public static final Type<InstanceSpec, InstanceStatus> INSTANCE =
            new Type<>(Kind.INSTANCE, InstanceSpec.class, InstanceStatus.class);
    public static final Type<WorkerInstanceSpec, InstanceStatus> WORKER_INSTANCE =
            new Type<>(Kind.INSTANCE, WorkerInstanceSpec.class, InstanceStatus.class);
    public static final Type<VolumeSpec, VolumeStatus> VOLUME =
            new Type<>(Kind.VOLUME, VolumeSpec.class, VolumeStatus.class);
    public static final Type<PoolSpec, NoStatus> POOL = new Type<>(Kind.POOL, PoolSpec.class, NoStatus.class);
    public static final Type<RepositorySpec, NoStatus> REPOSITORY =
            new Type<>(Kind.REPOSITORY, RepositorySpec.class, NoStatus.class);
    public static final Type<KeypairSpec, NoStatus> KEYPAIR =
            new Type<>(Kind.KEYPAIR, KeypairSpec.class, NoStatus.class);
    public static final Type<SecretSpec, NoStatus> SECRET = new Type<>(Kind.SECRET, SecretSpec.class, NoStatus.class);
    public static final Type<NetworkSpec, NoStatus> NETWORK =
            new Type<>(Kind.NETWORK, NetworkSpec.class, NoStatus.class);
    public static final Type<SegmentSpec, NoStatus> SEGMENT =
            new Type<>(Kind.SEGMENT, SegmentSpec.class, NoStatus.class);
    public static final Type<DomainSpec, NoStatus> DOMAIN = new Type<>(Kind.DOMAIN, DomainSpec.class, NoStatus.class);
    public static final Type<LoadBalancerSpec, NoStatus> LOAD_BALANCER =
            new Type<>(Kind.LOAD_BALANCER, LoadBalancerSpec.class, NoStatus.class);
    public static final Type<CloudSpec, NoStatus> CLOUD = new Type<>(Kind.CLOUD, CloudSpec.class, NoStatus.class);
    public static final Type<OperationSpec, OperationStatus> OPERATION =
            new Type<>(Kind.OPERATION, OperationSpec.class, OperationStatus.class);
    public static final Type<EventSpec, NoStatus> EVENT = new Type<>(Kind.EVENT, EventSpec.class, NoStatus.class);
    public static final Type<AdminSpec, NoStatus> ADMIN = new Type<>(Kind.ADMIN, AdminSpec.class, NoStatus.class);
    public static final Type<SessionSpec, NoStatus> SESSION =
            new Type<>(Kind.SESSION, SessionSpec.class, NoStatus.class);
    public static final Type<TokenSpec, NoStatus> TOKEN = new Type<>(Kind.TOKEN, TokenSpec.class, NoStatus.class);
    public static final Type<AuditSpec, NoStatus> AUDIT = new Type<>(Kind.AUDIT, AuditSpec.class, NoStatus.class);
}
