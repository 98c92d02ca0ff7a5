package dev.covey.model;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The kinds of resources, with their names in store keys and REST paths. */
public enum Kind {
    CLUSTER("clusters", ClusterSpec.class, ClusterStatus.class),
    NODE("nodes", NodeSpec.class, NodeStatus.class),
    JOIN_STRING("join-strings", JoinStringSpec.class, JoinStringStatus.class),
    INBOUND("inbounds", InboundSpec.class, InboundStatus.class),
    SPLIT_LIST("split-lists", SplitListSpec.class, SplitListStatus.class),
    ROUTE("routes", RouteSpec.class, RouteStatus.class),
    USER("users", UserSpec.class, UserStatus.class),
    PLAN("plans", PlanSpec.class, NoStatus.class),
    PANEL("panels", PanelSpec.class, NoStatus.class),
    IMAGE("images", ImageSpec.class, NoStatus.class),
    FLAVOR("flavors", FlavorSpec.class, NoStatus.class),
    INSTANCE("instances", InstanceSpec.class, InstanceStatus.class),
    VOLUME("volumes", VolumeSpec.class, VolumeStatus.class),
    POOL("pools", PoolSpec.class, NoStatus.class),
    REPOSITORY("backup-repositories", RepositorySpec.class, NoStatus.class),
    CLOUD("clouds", CloudSpec.class, NoStatus.class),
    KEYPAIR("keypairs", KeypairSpec.class, NoStatus.class),
    SECRET("secrets", SecretSpec.class, NoStatus.class),
    NETWORK("networks", NetworkSpec.class, NoStatus.class),
    SEGMENT("segments", SegmentSpec.class, NoStatus.class),
    DOMAIN("domains", DomainSpec.class, NoStatus.class),
    LOAD_BALANCER("loadbalancers", LoadBalancerSpec.class, NoStatus.class),
    OPERATION("operations", OperationSpec.class, OperationStatus.class),
    EVENT("events", EventSpec.class, NoStatus.class),
    ADMIN("admins", AdminSpec.class, NoStatus.class),
    SESSION("sessions", SessionSpec.class, NoStatus.class),
    TOKEN("tokens", TokenSpec.class, NoStatus.class),
    AUDIT("audit", AuditSpec.class, NoStatus.class);

    /** Kinds without unique names: dependent resources and log entries. */
    private static final Set<Kind> UNNAMED = EnumSet.of(EVENT, SESSION, AUDIT, LOAD_BALANCER, SEGMENT);

    private static final ClassValue<Kind> BY_SPEC = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return Arrays.stream(values())
                    .filter(kind -> kind.spec.isAssignableFrom(type))
                    .findFirst()
                    .orElseThrow();
        }
    };

    private final String plural;
    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
    final String specPrefix = Key.SPECS + word + "/";
    final String statusPrefix = "s/" + word + "/";
    private final Class<? extends ResourceSpec> spec;
    private final Class<? extends ResourceStatus> status;

    Kind(String plural, Class<? extends ResourceSpec> spec, Class<? extends ResourceStatus> status) {
        this.plural = plural;
        this.spec = spec;
        this.status = status;
    }

    /** The word in REST paths, such as {@code nodes}. */
    public String plural() {
        return plural;
    }

    /** The word in store keys and messages, such as {@code node} or {@code join-string}. */
    public String word() {
        return word;
    }

    /** True if resources of this kind have a name that is unique within the kind. */
    public boolean named() {
        return !UNNAMED.contains(this);
    }

    /** The record that holds this kind's specification. */
    public Class<? extends ResourceSpec> specType() {
        return spec;
    }

    /** The record that holds this kind's status. */
    public Class<? extends ResourceStatus> statusType() {
        return status;
    }

    /** The kind served under a REST path word, if there is one. */
    public static Optional<Kind> ofPlural(String plural) {
        return Arrays.stream(values()).filter(k -> k.plural.equals(plural)).findFirst();
    }

    /** The kind of a specification. */
    public static Kind of(ResourceSpec spec) {
        return BY_SPEC.get(spec.getClass());
    }
}
