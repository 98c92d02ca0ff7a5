package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the workers that run the load balancers of an elastic cluster or instance. */
final class LoadBalancerPlacer {

    /** Two load balancers tolerate the loss of one. */
    private static final int HOW_MANY = 2;

    private final Resources resources;

    /** Read only if a worker without a load balancer is considered. */
    private @Nullable ClaimRegistry claims;

    LoadBalancerPlacer(Resources resources) {
        this.resources = resources;
    }

    /**
     * Returns the ids of the nodes that should run a load balancer. A node keeps its load balancer while it can serve.
     * An unresponsive node also keeps it if no other node can take its place, because it may still be serving. The
     * oldest load balancers win, so a worker that returns takes over from its stand-in.
     *
     * <p>All sites count each other's load balancers as their own, so they end up on the same workers. A worker whose
     * inbound masquerades as a site always runs the sites' load balancers.
     *
     * @param wanted the desired specification, regardless of the worker
     * @param homes ids of workers that get one if they can, also beside two others
     */
    List<String> chosen(
            LoadBalancerSpec wanted, List<Resource<LoadBalancerSpec, NoStatus>> present, Set<String> homes) {
        SiteDirectory sites = new SiteDirectory(resources);
        List<Resource<LoadBalancerSpec, NoStatus>> shared = wanted.sharesPorts() ? sites.balancers() : List.of();
        Map<String, Instant> has = new HashMap<>();
        (shared.isEmpty() ? present : shared)
                .forEach(b ->
                        has.merge(b.spec().node(), b.meta().createdAt(), BinaryOperator.minBy(Instant::compareTo)));
        List<LoadBalancerSpec> together = Stream.concat(
                        Stream.of(wanted), shared.stream().map(Resource::spec))
                .toList();
        Set<String> withInbound = wanted.sharesPorts() ? sites.workersWithInbound() : Set.of();
        // Sites stay with the other sites, whichever cluster shares their address.
        Set<String> preferred =
                wanted.sharesPorts() ? Set.of() : new FloatingAddresses(resources).preferredWorkers(wanted);
        Predicate<Resource<NodeSpec, NodeStatus>> possible =
                node -> has.containsKey(node.id()) || (serves(node) && areFree(node, together));
        List<String> usable = resources.list(CoreKinds.NODE).stream()
                .filter(LoadBalancerPlacer::isInService)
                .sorted(Comparator.comparing((Resource<NodeSpec, NodeStatus> n) -> !serves(n))
                        .thenComparing(n -> !preferred.contains(n.id()))
                        .thenComparing(n -> has.getOrDefault(n.id(), Instant.MAX))
                        .thenComparing(n -> !homes.contains(n.id()))
                        .thenComparing(Resource::id))
                .filter(possible)
                .map(Resource::id)
                .limit(HOW_MANY)
                .toList();
        Stream<String> required = resources.list(CoreKinds.NODE).stream()
                .filter(LoadBalancerPlacer::isInService)
                .filter(node -> withInbound.contains(node.id())
                        || (homes.contains(node.id()) && !wanted.sharesPorts() && possible.test(node)))
                .map(Resource::id);
        return Stream.concat(usable.stream(), required).distinct().toList();
    }

    static boolean isInService(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().serves(NodePurpose.BALANCER)
                && node.spec().availability() == NodeSpec.Availability.ACTIVE
                && node.status().filter(NodeStatus::stopsMachine).isEmpty();
    }

    private boolean serves(Resource<NodeSpec, NodeStatus> node) {
        return node.status().filter(NodeStatus::takesTraffic).isPresent()
                && ObservedNode.of(resources.view(), node.id())
                        .capacity()
                        .filter(ObservedNode.Capacity::balancer)
                        .isPresent();
    }

    /** All sites stay together, so a worker for one of them needs the ports of all. */
    private boolean areFree(Resource<NodeSpec, NodeStatus> node, List<LoadBalancerSpec> balancers) {
        if (claims == null) {
            claims = ClaimRegistry.of(resources);
        }
        return balancers.stream()
                .flatMap(balancer -> balancer.claims(resources))
                .map(claim -> claim.on(node.id()))
                .allMatch(claims::isFree);
    }
}
