package dev.covey.master.guests.networks;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.guests.SegmentSpec;
import dev.covey.model.guests.SegmentSpec.Neighbour;
import dev.covey.model.guests.SegmentSpec.Peer;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes one segment per private network and worker, telling the worker how to reach instances on other workers. Keyed
 * by network id; a key remains until its segments are deleted.
 */
public final class NetworkController implements Controller {

    @Override
    public String name() {
        return "networks";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.NETWORK),
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.statusPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(CoreKinds.NODE),
                Key.specPrefix(CoreKinds.CLUSTER),
                ElasticState.PREFIX,
                ObservedNode.PREFIX,
                InstanceMigration.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(Key.specPrefix(GuestKinds.SEGMENT)));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>(resources.view().ids(GuestKinds.NETWORK));
        resources.list(GuestKinds.SEGMENT).forEach(s -> keys.add(s.spec().network()));
        return keys;
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        // Each write has a condition on its own row, so reads need no conditions.
        Resources resources = context.untrackedResources();
        TransactionBuilder builder = context.newTransaction();
        Map<String, Resource<SegmentSpec, NoStatus>> present = new TreeMap<>();
        resources.list(GuestKinds.SEGMENT).stream()
                .filter(s -> s.spec().network().equals(key))
                .forEach(s -> present.put(s.spec().node(), s));
        resources.get(GuestKinds.NETWORK, key).ifPresent(n -> settle(n, resources, present, context, builder));
        present.values().forEach(builder::delete);
        return ReconcilePlan.of(builder, "network membership changed");
    }

    /** Creates or updates the desired segments and removes them from {@code present}. */
    private static void settle(
            Resource<NetworkSpec, NoStatus> network,
            Resources resources,
            Map<String, Resource<SegmentSpec, NoStatus>> present,
            ReconcileContext context,
            TransactionBuilder builder) {
        NetworkDirectory directory = new NetworkDirectory(resources, network.id());
        List<Resource<InstanceSpec, InstanceStatus>> members = directory.placed();
        List<Neighbour> neighbours = directory.neighbours();
        SharedNetworks shared = new SharedNetworks(resources, network.id());
        List<SegmentSpec.ClusterService> services = directory.services(
                present.values().stream()
                        .findFirst()
                        .map(segment -> segment.spec().services())
                        .orElse(List.of()),
                shared);
        List<SegmentSpec.AddressGroup> sharedGroups = shared.groups(services);
        List<SegmentSpec.AddressGroup> groups = directory.groups(services);
        List<String> confined = directory.confined();
        Map<String, Set<String>> addresses = addresses(directory.reachable(shared));
        Set<String> workers = new TreeSet<>(addresses(members).keySet());
        // Both workers of a migration have tunnels, so that only a route changes at the switch.
        members.stream()
                .flatMap(member -> InstanceMigration.active(resources.view(), member.id()).stream())
                .forEach(migration -> workers.add(migration.standby()));
        workers.forEach(worker -> addresses.putIfAbsent(worker, Set.of()));

        for (String node : workers) {
            List<Peer> peers = addresses.entrySet().stream()
                    .filter(other -> !other.getKey().equals(node))
                    .flatMap(o -> peer(resources, node, o.getKey(), o.getValue()).stream())
                    .sorted(Comparator.comparing(Peer::key))
                    .toList();
            SegmentSpec wanted = new SegmentSpec(
                    network.id(),
                    node,
                    network.spec().range(),
                    peers,
                    neighbours,
                    services,
                    groups,
                    confined,
                    sharedGroups);
            Resource<SegmentSpec, NoStatus> is = present.remove(node);
            if (is == null) {
                String id = context.id(network.id() + " on " + node);
                builder.create(ResourceMeta.first(id, network.name(), context.time()), wanted);
            } else if (!is.spec().equals(wanted)) {
                builder.update(is, wanted);
            }
        }
    }

    private static String node(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status().map(InstanceStatus::node).orElse("");
    }

    /** Returns instance addresses grouped by worker. */
    private static Map<String, Set<String>> addresses(List<Resource<InstanceSpec, InstanceStatus>> members) {
        Map<String, Set<String>> found = new TreeMap<>();
        members.forEach(i -> found.computeIfAbsent(node(i), _ -> new TreeSet<>())
                .add(i.spec().setting().address()));
        return found;
    }

    /** Returns the worker as a tunnel peer; empty until it reports its key. */
    private static Optional<Peer> peer(Resources resources, String from, String node, Set<String> addresses) {
        Optional<NodeSpec> source = resources.get(CoreKinds.NODE, from).map(Resource::spec);
        return ObservedNode.of(resources.view(), node)
                .capacity()
                .map(ObservedNode.Capacity::tunnelKey)
                .filter(key -> !key.isEmpty())
                .flatMap(key -> resources.get(CoreKinds.NODE, node).map(n -> peer(n.spec(), source, key, addresses)));
    }

    private static Peer peer(NodeSpec node, Optional<NodeSpec> from, String key, Set<String> addresses) {
        String host = from.map(node::addressFrom).orElse(node.address());
        HostPort at = new HostPort(host, NodePorts.tunnels(node.ports()));
        return new Peer(key, at, List.copyOf(addresses));
    }
}
