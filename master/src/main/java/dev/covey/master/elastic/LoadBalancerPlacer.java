package dev.covey.master.elastic;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.NodePurpose;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.PublishedPort;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Chooses the workers that run the load balancers of an elastic cluster or instance. */
final class LoadBalancerPlacer {

    /** Two load balancers tolerate the loss of one. */
    private static final int HOW_MANY = 2;

    private final Resources resources;
    private final List<Resource<InstanceSpec, InstanceStatus>> instances;

    LoadBalancerPlacer(Resources resources, List<Resource<InstanceSpec, InstanceStatus>> instances) {
        this.resources = resources;
        this.instances = instances;
    }

    /**
     * Ids of the nodes that should have one. Those that have one keep it while they can serve, and also when they are
     * not heard from and nobody can take their place: they may serve. The oldest load balancers win, so a worker that
     * returns takes over from its stand-in.
     *
     * <p>All sites count each other's load balancers as their own, so they end up on the same workers. A worker whose
     * inbound masquerades as a site has them in any case.
     *
     * @param wanted what it is to be, wherever
     */
    List<String> chosen(LoadBalancerSpec wanted, List<Resource<LoadBalancerSpec, NoStatus>> present) {
        SiteDirectory sites = new SiteDirectory(resources);
        List<Resource<LoadBalancerSpec, NoStatus>> shared = wanted.sharesPorts() ? sites.balancers() : List.of();
        Map<String, Instant> has = new HashMap<>();
        (shared.isEmpty() ? present : shared)
                .forEach(b ->
                        has.merge(b.spec().node(), b.meta().createdAt(), BinaryOperator.minBy(Instant::compareTo)));
        Set<Integer> ports = new HashSet<>(wanted.ports());
        shared.forEach(b -> ports.addAll(b.spec().ports()));
        Set<String> withInbound = wanted.sharesPorts() ? sites.workersWithInbound() : Set.of();
        // Sites stay with the other sites, whichever cluster shares their address.
        Set<String> preferred =
                wanted.sharesPorts() ? Set.of() : new FloatingAddresses(resources).preferredWorkers(wanted);
        List<String> usable = resources.list(Type.NODE).stream()
                .filter(LoadBalancerPlacer::isInService)
                .sorted(Comparator.comparing((Resource<NodeSpec, NodeStatus> n) -> !serves(n))
                        .thenComparing(n -> !preferred.contains(n.id()))
                        .thenComparing(n -> has.getOrDefault(n.id(), Instant.MAX))
                        .thenComparing(Resource::id))
                .filter(node -> has.containsKey(node.id()) || (serves(node) && areFree(node, ports, wanted)))
                .map(Resource::id)
                .limit(HOW_MANY)
                .toList();
        Stream<String> required = resources.list(Type.NODE).stream()
                .filter(node -> withInbound.contains(node.id()) && isInService(node))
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

    private boolean areFree(Resource<NodeSpec, NodeStatus> node, Set<Integer> ports, LoadBalancerSpec wanted) {
        Set<Integer> taken = new HashSet<>(node.spec().ports().own());
        resources.list(Type.INBOUND).stream()
                .map(Resource::spec)
                .filter(i -> i.node().equals(node.id())
                        && !(wanted.sharesPorts() && i.settings().ownSite()))
                .forEach(i -> taken.add(i.port()));
        resources.stream(Type.INBOUND)
                .flatMap(i -> i.spec().hops().stream())
                .filter(hop -> hop.node().equals(node.id()))
                .forEach(hop -> taken.add(hop.port()));
        resources.list(Type.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(b -> b.node().equals(node.id()) && !b.cluster().equals(wanted.cluster()))
                .forEach(b -> taken.addAll(b.ports()));
        instances.stream()
                .filter(i -> i.status().filter(s -> s.node().equals(node.id())).isPresent())
                .flatMap(i -> i.spec().ports().stream())
                .map(PublishedPort::outside)
                .forEach(taken::add);
        return Collections.disjoint(taken, ports);
    }
}
