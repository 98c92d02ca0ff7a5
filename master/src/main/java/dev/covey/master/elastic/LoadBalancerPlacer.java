package dev.covey.master.elastic;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.PublishedPort;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the workers that run an elastic cluster's load balancers. */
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
     * @param wanted what it is to be, wherever
     */
    List<String> chosen(LoadBalancerSpec wanted, List<Resource<LoadBalancerSpec, NoStatus>> present) {
        Map<String, Instant> has = new HashMap<>();
        present.forEach(b -> has.put(b.spec().node(), b.meta().createdAt()));
        return resources.list(Type.NODE).stream()
                .filter(LoadBalancerPlacer::isInService)
                .filter(node -> has.containsKey(node.id()) || (serves(node) && areFree(node, wanted.ports())))
                .sorted(Comparator.comparing((Resource<NodeSpec, NodeStatus> n) -> !serves(n))
                        .thenComparing(n -> has.getOrDefault(n.id(), Instant.MAX))
                        .thenComparing(Resource::id))
                .map(Resource::id)
                .limit(HOW_MANY)
                .toList();
    }

    private static boolean isInService(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().worker() && node.spec().availability() == NodeSpec.Availability.ACTIVE;
    }

    private boolean serves(Resource<NodeSpec, NodeStatus> node) {
        return node.status().filter(s -> s.state() == NodeStatus.State.READY).isPresent()
                && ObservedNode.of(resources.view(), node.id())
                        .capacity()
                        .filter(ObservedNode.Capacity::balancer)
                        .isPresent();
    }

    private boolean areFree(Resource<NodeSpec, NodeStatus> node, List<Integer> ports) {
        return ports.stream().allMatch(port -> isFree(node, port));
    }

    private boolean isFree(Resource<NodeSpec, NodeStatus> node, int port) {
        return !node.spec().ports().own().contains(port)
                && resources.list(Type.INBOUND).stream()
                        .noneMatch(i ->
                                i.spec().node().equals(node.id()) && i.spec().port() == port)
                && resources.list(Type.LOAD_BALANCER).stream()
                        .map(Resource::spec)
                        .noneMatch(b -> b.node().equals(node.id()) && b.ports().contains(port))
                && instances.stream()
                        .filter(i -> i.status()
                                .filter(s -> s.node().equals(node.id()))
                                .isPresent())
                        .flatMap(i -> i.spec().ports().stream())
                        .map(PublishedPort::outside)
                        .noneMatch(taken -> taken == port);
    }
}
