package dev.covey.master.elastic;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticSpec;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the DNS records of elastic clusters that run on workers. */
public final class ElasticNames {

    private ElasticNames() {}

    /** Returns an elastic cluster's lower-case DNS label. */
    public static String label(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .elastic()
                .map(ElasticSpec::dnsName)
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> cluster.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the ids of workers with an active load balancer for the cluster. */
    public static Set<String> serving(Resources resources, String cluster) {
        return resources.list(Type.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .filter(balancer -> balancer.spec().drain().isEmpty())
                .flatMap(b -> ObservedBalancer.of(resources.view(), b.id()).stream())
                .filter(reported -> reported.state() == ReportedState.ACTIVE)
                .map(ObservedBalancer::node)
                .collect(Collectors.toSet());
    }
}
