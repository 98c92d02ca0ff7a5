package dev.covey.master.network;

import dev.covey.master.rows.ObservedBalancer;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Where elastic clusters on workers are reached, as far as DNS tells it. */
public final class ElasticNames {

    private ElasticNames() {}

    /** What one is called in the zone of the cluster that it belongs to, in lower case. */
    public static String label(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .elastic()
                .map(ElasticSpec::dnsName)
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> cluster.name().toLowerCase(Locale.ROOT));
    }

    /** Ids of the workers whose load balancers serve it: who asks has no second try. */
    public static Set<String> serving(Resources resources, String cluster) {
        return resources.list(Type.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .filter(balancer -> balancer.spec().drain().isEmpty())
                .flatMap(b -> ObservedBalancer.of(resources.view(), b.id()).stream())
                .filter(said -> said.state().equals("active"))
                .map(ObservedBalancer::node)
                .collect(Collectors.toSet());
    }
}
