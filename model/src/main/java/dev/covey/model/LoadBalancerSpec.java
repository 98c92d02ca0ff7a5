package dev.covey.model;

import java.util.List;
import java.util.Optional;

/**
 * What leads connections from one worker to the instances of an elastic cluster.
 *
 * @param cluster id
 * @param node id of the worker
 * @param listener how it serves
 * @param members ordered by instance
 * @param domains whose certificates it shows, ordered by id
 * @param account digest of the key of the cluster's account at ACME services, for which it answers questions (RFC 8555,
 *     8.3); empty for none
 * @param drain empty while it is in service
 */
public record LoadBalancerSpec(
        String cluster,
        String node,
        ElasticSpec.ListenerSpec listener,
        List<Member> members,
        List<ServedDomain> domains,
        String account,
        Optional<BalancerDrain> drain)
        implements ResourceSpec {

    /**
     * A backend of the load balancer.
     *
     * @param instance id of the instance
     * @param at its worker's address and the published port
     * @param leaving whether it is draining and gets no new connections
     */
    public record Member(String instance, HostPort at, boolean leaving) {
        public Member {
            FieldChecks.id("instance", instance);
        }
    }

    /**
     * A domain whose certificate the load balancer serves.
     *
     * @param domain id of the domain
     * @param generation the domain's generation, which changes with its certificate
     */
    public record ServedDomain(String domain, long generation) {}

    public LoadBalancerSpec {
        FieldChecks.id("cluster", cluster);
        FieldChecks.id("node", node);
        members = List.copyOf(members);
        domains = List.copyOf(domains);
    }

    /** One that is in service. */
    public LoadBalancerSpec(
            String cluster,
            String node,
            ElasticSpec.ListenerSpec spec,
            List<Member> members,
            List<ServedDomain> domains,
            String account) {
        this(cluster, node, spec, members, domains, account, Optional.empty());
    }

    /** The same in another phase of a drain, or back in service. */
    public LoadBalancerSpec withDrain(Optional<BalancerDrain> next) {
        return new LoadBalancerSpec(cluster, node, listener, members, domains, account, next);
    }

    /** Whether it is in this phase of a drain. */
    public boolean isIn(BalancerDrain.Phase phase) {
        return drain.filter(current -> current.phase() == phase).isPresent();
    }

    /** Returns the ports that it listens on. */
    public List<Integer> ports() {
        return domains.isEmpty()
                ? List.of(listener.port().orElseThrow())
                : List.of(listener.port().orElseThrow(), listener.tlsPort());
    }
}
