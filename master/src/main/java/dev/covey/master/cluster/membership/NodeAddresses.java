package dev.covey.master.cluster.membership;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.net.VirtualIp;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the cluster's own addresses for workers, which keep VPN users and guests away from them. Each new list makes
 * every worker replace its filter, so in a large cluster the changes that follow one closely are sent together. For one
 * thread.
 */
public final class NodeAddresses implements DispatchFeature {

    /** Up to this many addresses, every change is sent at once. */
    private static final int FEW = 10;

    private static final Duration PAUSE_PER_ADDRESS = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Names further ports that a node opens to everybody. */
    @FunctionalInterface
    public interface PublicPorts {
        Collection<Integer> of(Resources resources, Resource<NodeSpec, NodeStatus> node);
    }

    private final DispatchContext context;
    private final PublicPorts furtherPorts;
    private final List<Kind> dependents;

    /** Null while no assignment has asked for the list since it changed. */
    private @Nullable List<NodeAddress> current;

    private boolean outdated;
    private long notBefore = Long.MIN_VALUE;

    /**
     * Creates the list. It adds no watch, because the kinds that it reads are watched for their own sake.
     *
     * @param dependents the kinds whose assignments are rebuilt when the list changes
     */
    public NodeAddresses(DispatchContext context, List<Kind> dependents, PublicPorts furtherPorts) {
        this.furtherPorts = furtherPorts;
        this.context = context;
        this.dependents = List.copyOf(dependents);
    }

    /** Returns the addresses, ordered by host. */
    public List<NodeAddress> current() {
        if (current == null) {
            current = of(context.resources(), furtherPorts);
        }
        return current;
    }

    @Override
    public void reset(Resources resources) {
        current = null;
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        if (rows.stream().anyMatch(NodeAddresses::dependOn)) {
            refresh();
        }
    }

    @Override
    public void opened(AgentSession session, Register register) {
        context.reports().write(ObservedAddresses.update(session.node(), register.getAddressesList()));
        context.reports().then("addresses", this::refresh);
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (message.getReport().getItemsList().stream()
                .anyMatch(item -> item.getKey().startsWith("load-balancer/"))) {
            context.reports().then("addresses", this::refresh);
        }
    }

    @Override
    public void everySecond() {
        if (outdated) {
            refresh();
        }
    }

    private void refresh() {
        long now = context.now().getAsLong();
        outdated = now < notBefore;
        if (outdated) {
            return;
        }
        Resources resources = context.resources();
        List<NodeAddress> before = current;
        current = null;
        // Reading all nodes after each join would make joins quadratic, also where nothing needs the list.
        if (before != null && !before.equals(current())) {
            dependents.forEach(kind -> context.assignments().reloadAll(resources, kind));
            long pause = PAUSE_PER_ADDRESS.toNanos() * (current().size() - FEW);
            notBefore = now + Math.clamp(pause, 0, MAX_PAUSE.toNanos());
        }
    }

    /** Returns whether a change of this row can change the list. */
    private static boolean dependOn(String row) {
        return Stream.of(
                        CoreKinds.NODE, VpnKinds.INBOUND, ElasticKinds.LOAD_BALANCER, CoreKinds.CLUSTER, VpnKinds.PANEL)
                .anyMatch(kind -> row.startsWith(Key.specPrefix(kind)));
    }

    /** Reads the addresses. The public ports are those for subscriptions, inbounds and load balancers. */
    public static List<NodeAddress> of(Resources resources, PublicPorts furtherPorts) {
        Map<String, Set<Integer>> byNode = new HashMap<>();
        resources
                .list(VpnKinds.INBOUND)
                .forEach(each ->
                        ports(byNode, each.spec().node()).add(each.spec().port()));
        Map<String, Set<Integer>> balancersByNode = new HashMap<>();
        Map<String, Set<Integer>> balancersByHost = new HashMap<>();
        for (Resource<LoadBalancerSpec, NoStatus> balancer : resources.list(ElasticKinds.LOAD_BALANCER)) {
            List<Integer> bound = boundPorts(resources, balancer);
            ports(balancersByNode, balancer.spec().node()).addAll(bound);
            String floating = balancer.spec().listener().floatingAddress();
            if (!floating.isEmpty()) {
                ports(balancersByHost, floating).addAll(bound);
            }
        }
        Optional<String> virtualIp = resources
                .ownCluster()
                .flatMap(cluster -> cluster.spec().address())
                .flatMap(StableAddress::virtualIp)
                .map(VirtualIp::address);
        ExposureSettings exposure = resources.exposure();
        Map<String, Set<Integer>> byHost = new TreeMap<>();
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            Set<Integer> open = ports(byNode, node.id());
            open.add(node.spec().ports().https());
            open.addAll(furtherPorts.of(resources, node));
            if (exposure.needsSubscriptionPort(node.spec())) {
                open.add(exposure.subscriptionPort());
            }
            List<String> hosts = new ArrayList<>(ObservedAddresses.of(resources.view(), node.id()));
            hosts.addAll(node.spec().hosts());
            virtualIp.filter(_ -> node.spec().master()).ifPresent(hosts::add);
            hosts.forEach(host -> ports(byHost, host).addAll(open));
            hosts.forEach(host -> ports(balancersByHost, host).addAll(ports(balancersByNode, node.id())));
        }
        balancersByHost.forEach((host, bound) -> ports(byHost, host).addAll(bound));
        return byHost.entrySet().stream()
                .map(each -> NodeAddress.newBuilder()
                        .setHost(each.getKey())
                        .addAllPublicPorts(each.getValue())
                        .addAllBalancerPorts(ports(balancersByHost, each.getKey()))
                        .build())
                .toList();
    }

    /** An operator chooses a load balancer's ports, and could name one that the worker's SSH server has. */
    private static List<Integer> boundPorts(Resources resources, Resource<LoadBalancerSpec, NoStatus> balancer) {
        List<Integer> bound = ObservedBalancer.of(resources.view(), balancer.id())
                .map(ObservedBalancer::ports)
                .orElse(List.of());
        return balancer.spec().ports().stream().filter(bound::contains).toList();
    }

    private static Set<Integer> ports(Map<String, Set<Integer>> all, String key) {
        return all.computeIfAbsent(key, _ -> new TreeSet<>());
    }
}
