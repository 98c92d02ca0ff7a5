package dev.covey.model.elastic;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Type;
import dev.covey.model.TypedKind;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import java.util.List;

/** The kinds of resources that are stored for elastic clusters. */
public final class ElasticKinds {
    public static final TypedKind<CloudSpec, NoStatus> CLOUD =
            new TypedKind<>("cloud", "clouds", CloudSpec.class, NoStatus.class);
    public static final TypedKind<LoadBalancerSpec, NoStatus> LOAD_BALANCER = new TypedKind<>(
            "load-balancer",
            "loadbalancers",
            LoadBalancerSpec.class,
            NoStatus.class,
            Kind.Trait.UNNAMED,
            Kind.Trait.CLAIMS);
    public static final TypedKind<DomainSpec, NoStatus> DOMAIN = new TypedKind<>(
                    "domain", "domains", DomainSpec.class, NoStatus.class, Kind.Trait.CLAIMS)
            .partOf(GuestKinds.INSTANCE, CoreKinds.CLUSTER);

    public static final TypedKind<ProjectSpec, NoStatus> PROJECT =
            new TypedKind<>("project", "projects", ProjectSpec.class, NoStatus.class);

    /** Selects the clusters that are elastic. */
    public static final Type<ElasticClusterSpec, ClusterStatus> ELASTIC_CLUSTER =
            CoreKinds.CLUSTER.variant(ElasticClusterSpec.class);

    /** All kinds of this class. */
    public static final List<Kind> ALL = List.of(CLOUD, LOAD_BALANCER, DOMAIN, PROJECT);

    private ElasticKinds() {}
}
