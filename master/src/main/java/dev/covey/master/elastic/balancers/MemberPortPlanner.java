package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.membership.ObservedAddresses;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.MemberPortGroup;
import dev.covey.wire.v1.MemberPortsItem;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes who may connect to the ports of elastic clusters' members. Every worker that can run a load balancer is
 * allowed. A stand-in load balancer must reach the members from its first health check, even on a worker whose agent is
 * offline.
 */
public record MemberPortPlanner(Resources resources) {

    /** Returns the assignment of each worker that has an instance, by node id; none if there are no members. */
    public Map<String, MemberPortsItem> plan() {
        Map<String, List<String>> proxies = new TreeMap<>();
        for (Resource<ClusterSpec, ClusterStatus> cluster : resources.list(CoreKinds.CLUSTER)) {
            ElasticSpec.of(cluster.spec())
                    .filter(each -> each.shape() instanceof WorkloadShape.Application)
                    .ifPresent(spec ->
                            proxies.put(cluster.id(), spec.listener().clients().trustedProxies()));
        }
        if (proxies.isEmpty()) {
            return Map.of();
        }
        // By node, then by cluster.
        Map<String, Map<String, Set<Integer>>> members = new TreeMap<>();
        Map<String, Set<Integer>> published = new TreeMap<>();
        for (Resource<WorkerInstanceSpec, InstanceStatus> instance : placed()) {
            String node = instance.status().orElseThrow().node();
            Set<Integer> others = published.computeIfAbsent(node, _ -> new TreeSet<>());
            Set<Integer> ports = instance.spec()
                    .owner()
                    .filter(owner -> owner.isMember() && proxies.containsKey(owner.cluster()))
                    .map(owner -> members.computeIfAbsent(node, _ -> new TreeMap<>())
                            .computeIfAbsent(owner.cluster(), _ -> new TreeSet<>()))
                    .orElse(others);
            ports.addAll(tcpPorts(instance.spec().ports()));
            others.addAll(tcpPorts(instance.spec().options().hostPorts()));
        }
        MemberPortsItem shared = shared(members, published.values());
        Map<String, MemberPortsItem> items = new TreeMap<>();
        published.forEach((node, open) -> {
            MemberPortsItem.Builder item = shared.toBuilder().addAllPublished(open);
            members.getOrDefault(node, Map.of())
                    .forEach((cluster, ports) -> item.addLocal(MemberPortGroup.newBuilder()
                            .addAllPorts(ports)
                            .addAllTrustedProxies(proxies.getOrDefault(cluster, List.of()))));
            items.put(node, item.build());
        });
        return Collections.unmodifiableMap(items);
    }

    private static List<Integer> tcpPorts(List<PublishedPort> ports) {
        return ports.stream()
                .filter(port -> !port.usesUdp())
                .map(PublishedPort::outside)
                .toList();
    }

    private List<Resource<WorkerInstanceSpec, InstanceStatus>> placed() {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(each ->
                        !each.status().map(InstanceStatus::node).orElse("").isEmpty())
                .toList();
    }

    /** A port that another instance has on some worker stays reachable for guests. */
    private MemberPortsItem shared(Map<String, Map<String, Set<Integer>>> members, Collection<Set<Integer>> published) {
        Set<Integer> ports = new TreeSet<>();
        members.values().forEach(clusters -> clusters.values().forEach(ports::addAll));
        published.forEach(ports::removeAll);
        return MemberPortsItem.newBuilder()
                .addAllBalancers(hosts(balancerNodes()))
                .addAllWorkers(hosts(members.keySet()))
                .addAllPorts(ports)
                .build();
    }

    private Set<String> balancerNodes() {
        Set<String> nodes = new TreeSet<>();
        resources
                .list(ElasticKinds.LOAD_BALANCER)
                .forEach(each -> nodes.add(each.spec().node()));
        resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.BALANCER))
                .filter(node -> ObservedNode.of(resources.view(), node.id())
                        .capacity()
                        .filter(ObservedNode.Capacity::balancer)
                        .isPresent())
                .forEach(node -> nodes.add(node.id()));
        return nodes;
    }

    /** Returns every address that the nodes may send from or be reached at, on both sides of NAT. */
    private Set<String> hosts(Set<String> nodes) {
        Set<String> hosts = new TreeSet<>();
        for (String node : nodes) {
            resources
                    .getIfReadable(CoreKinds.NODE, node)
                    .ifPresent(found -> hosts.addAll(found.spec().hosts()));
            resources
                    .faults()
                    .isolate(() -> ObservedAddresses.of(resources.view(), node))
                    .ifPresent(hosts::addAll);
        }
        return hosts;
    }
}
