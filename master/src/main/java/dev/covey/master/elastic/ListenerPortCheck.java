package dev.covey.master.elastic;

import dev.covey.master.cluster.firewall.FirewallSnapshot;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.vpn.PortPlan;
import dev.covey.model.ElasticSpec;
import dev.covey.model.ElasticSpec.ListenerSpec;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.Resource;
import dev.covey.model.SharedPorts;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the listener ports of an elastic cluster or instance are free. Sites share ports 80 and 443. Any other
 * port must be unique, because any worker may load-balance any cluster.
 */
public final class ListenerPortCheck {

    /** The ports of the cluster or instance with an id; the title names it in messages. */
    private record Claim(String id, String title, List<Integer> exclusive, List<Integer> shared) {

        static Claim of(String id, String title, ListenerSpec listener, boolean secure) {
            SharedPorts shared = SharedPorts.of(listener, secure);
            return new Claim(id, title, shared.exclusive(listener, secure), shared.numbers());
        }

        static Claim ofInstance(String id, String title) {
            return new Claim(id, title, List.of(), SharedPorts.BOTH.numbers());
        }
    }

    private ListenerPortCheck() {}

    /**
     * Rejects ports used by another cluster or on a worker that load-balances this one, and settings that do not fit
     * the cluster's domains.
     *
     * @param cluster id
     * @param spec the desired spec
     * @param secure whether it also serves TLS
     */
    public static void mustBeFree(Resources resources, String cluster, ElasticSpec spec, boolean secure) {
        if (spec.usesWorkerBalancers()) {
            DomainRules rules = new DomainRules(resources);
            new SiteDirectory(resources)
                    .domainsOf(cluster)
                    .forEach(domain -> rules.check(domain.name(), domain.spec(), spec.listener()));
            mustBeFree(resources, Claim.of(cluster, "this cluster", spec.listener(), secure));
        }
    }

    /** Rejects a domain for the instance with an id if the shared ports are taken. */
    static void mustBeFreeForInstance(Resources resources, String instance) {
        mustBeFree(resources, Claim.ofInstance(instance, "this instance"));
    }

    /** Whether a cluster has a domain, and so a port for TLS. */
    static boolean isSecure(Resources resources, String cluster) {
        return new SiteDirectory(resources).owners().contains(cluster);
    }

    private static void mustBeFree(Resources resources, Claim wanted) {
        List<Claim> others = claims(resources).stream()
                .filter(other -> !other.id().equals(wanted.id()))
                .toList();
        others.forEach(other -> mustDiffer(wanted, other));
        List<LoadBalancerSpec> own = resources.list(Type.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer -> balancer.cluster().equals(wanted.id()))
                .toList();
        List<LoadBalancerSpec> shared = new SiteDirectory(resources)
                .balancers().stream().map(Resource::spec).toList();
        Stream<LoadBalancerSpec> hosts = (wanted.shared().isEmpty() || shared.isEmpty() ? own : shared).stream();
        for (String node : hosts.map(LoadBalancerSpec::node).distinct().toList()) {
            List<Integer> held = own.stream()
                    .filter(balancer -> balancer.node().equals(node))
                    .flatMap(balancer -> balancer.ports().stream())
                    .toList();
            resources.get(Type.NODE, node).ifPresent(worker -> {
                PortPlan plan = new PortPlan(resources, worker, "");
                wanted.exclusive().stream().filter(port -> !held.contains(port)).forEach(plan::free);
                wanted.shared().stream().filter(port -> !held.contains(port)).forEach(plan::freeToShare);
            });
        }
        if (!wanted.shared().isEmpty()) {
            mustNotBeFiltered(resources, wanted, others);
        }
    }

    private static List<Claim> claims(Resources resources) {
        Set<String> owners = new SiteDirectory(resources).owners();
        List<Claim> claims = new ArrayList<>();
        for (var cluster : resources.list(Type.CLUSTER)) {
            String title = "cluster '%s'".formatted(cluster.name());
            cluster.spec()
                    .elastic()
                    .filter(ElasticSpec::usesWorkerBalancers)
                    .map(spec -> Claim.of(cluster.id(), title, spec.listener(), owners.contains(cluster.id())))
                    .ifPresent(claims::add);
        }
        owners.stream()
                .sorted()
                .flatMap(id -> resources.get(Type.INSTANCE, id).stream())
                .forEach(each -> claims.add(Claim.ofInstance(each.id(), "instance '%s'".formatted(each.name()))));
        return claims;
    }

    private static void mustDiffer(Claim wanted, Claim other) {
        for (int port : wanted.exclusive()) {
            if (other.exclusive().contains(port) || other.shared().contains(port)) {
                throw CommandPreconditions.conflict(
                        "port_taken", "Port %d is in use by %s. Choose another.".formatted(port, other.title()));
            }
        }
        for (int port : wanted.shared()) {
            if (other.exclusive().contains(port)) {
                throw CommandPreconditions.conflict(
                        "port_taken",
                        "Sites need port %d, which %s has to itself. Give that cluster another port."
                                .formatted(port, other.title()));
            }
        }
    }

    /** The kernel sees ports, not names, so the firewall rules of one cluster would apply to all sites. */
    private static void mustNotBeFiltered(Resources resources, Claim wanted, List<Claim> others) {
        List<Claim> neighbors = others.stream()
                .filter(other -> !Collections.disjoint(other.shared(), wanted.shared()))
                .toList();
        Set<String> filtered = neighbors.isEmpty() ? Set.of() : FirewallSnapshot.filteredClusters(resources);
        Stream.concat(Stream.of(wanted), neighbors.stream())
                .filter(claim -> filtered.contains(claim.id()))
                .findFirst()
                .ifPresent(claim -> {
                    throw CommandPreconditions.conflict(
                            "port_filtered",
                            "The firewall has rules for %s, which cannot apply to ports that sites share."
                                            .formatted(claim.title())
                                    + " Remove its section, or give it a port and a TLS port of its own.");
                });
    }
}
