package dev.covey.master.elastic;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.vpn.PortPlan;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticSpec;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/**
 * Checks that an elastic cluster's listener ports are free. They must be unique, because any worker may load-balance
 * any cluster.
 */
public final class ListenerPortCheck {

    private ListenerPortCheck() {}

    /**
     * Rejects ports used by another cluster or on a worker that load-balances this one.
     *
     * @param cluster id
     * @param spec the desired spec
     * @param secure whether it also serves TLS
     */
    public static void mustBeFree(Resources resources, String cluster, ElasticSpec spec, boolean secure) {
        List<Integer> wanted = of(spec, secure);
        for (Resource<ClusterSpec, ClusterStatus> other : resources.list(Type.CLUSTER)) {
            if (!other.id().equals(cluster)) {
                other.spec()
                        .elastic()
                        .map(its -> of(its, isSecure(resources, other.id())))
                        .ifPresent(taken -> mustDiffer(wanted, taken, other.name()));
            }
        }
        for (Resource<LoadBalancerSpec, NoStatus> balancer : resources.list(Type.LOAD_BALANCER)) {
            if (balancer.spec().cluster().equals(cluster)) {
                PortPlan plan = new PortPlan(
                        resources, resources.require(Type.NODE, balancer.spec().node()), "");
                wanted.stream()
                        .filter(port -> !balancer.spec().ports().contains(port))
                        .forEach(plan::free);
            }
        }
    }

    /** Whether a cluster has a domain, and so a port for TLS. */
    static boolean isSecure(Resources resources, String cluster) {
        return resources.list(Type.DOMAIN).stream()
                .anyMatch(domain -> domain.spec().cluster().equals(cluster));
    }

    private static List<Integer> of(ElasticSpec spec, boolean secure) {
        if (!spec.usesWorkerBalancers()) {
            return List.of();
        }
        int port = spec.listener().port().orElseThrow();
        return secure ? List.of(port, spec.listener().tlsPort()) : List.of(port);
    }

    private static void mustDiffer(List<Integer> wanted, List<Integer> taken, String other) {
        wanted.stream().filter(taken::contains).findFirst().ifPresent(port -> {
            throw CommandPreconditions.conflict(
                    "port_taken", "Port %d is in use by cluster '%s'. Choose another.".formatted(port, other));
        });
    }
}
