package dev.covey.master.cluster.membership;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the cluster's own addresses, so that workers can block VPN users and guests from reaching them. Each new list
 * makes every worker replace its filter. In a large cluster, changes in quick succession are therefore sent together.
 * For one thread.
 */
public final class NodeAddresses implements DispatchFeature {

    /** Up to this many addresses, every change is sent at once. */
    private static final int FEW = 10;

    private static final Duration PAUSE_PER_ADDRESS = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final DispatchContext context;
    private final List<PublicPorts> sources = new ArrayList<>();
    private final List<Kind> inputs = new ArrayList<>(List.of(CoreKinds.NODE, CoreKinds.CLUSTER));
    private final List<Kind> dependents = new ArrayList<>();

    /** Null while no assignment has asked for the list since it changed. */
    private @Nullable List<NodeAddress> current;

    private boolean outdated;
    private long notBefore = Long.MIN_VALUE;

    /** Creates the list. It adds no watch, because the kinds that it reads are watched for their own sake. */
    public NodeAddresses(DispatchContext context) {
        this.context = context;
    }

    /** Adds the ports of a product. Call it before the dispatcher starts. */
    public void add(PublicPorts ports) {
        sources.add(ports);
        inputs.addAll(ports.inputs());
    }

    /** Has the assignments of a kind rebuilt whenever the list changes. Call it before the dispatcher starts. */
    public void addDependent(Kind kind) {
        dependents.add(kind);
    }

    /** Returns the addresses, ordered by host. */
    public List<NodeAddress> current() {
        if (current == null) {
            current = of(context.resources(), sources);
        }
        return current;
    }

    @Override
    public void reset(Resources resources) {
        current = null;
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        if (rows.stream().anyMatch(row -> inputs.stream().anyMatch(kind -> row.startsWith(Key.specPrefix(kind))))) {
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
                .anyMatch(item -> sources.stream().anyMatch(source -> source.dependsOnReport(item.getKey())))) {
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

    /** Reads the addresses. The public ports are those for subscriptions, inbounds and load balancers. */
    public static List<NodeAddress> of(Resources resources, List<PublicPorts> sources) {
        Map<String, Set<Integer>> byNode = new HashMap<>();
        Map<String, Set<Integer>> balancersByNode = new HashMap<>();
        Map<String, Set<Integer>> balancersByHost = new HashMap<>();
        sources.stream().flatMap(source -> source.ports(resources)).forEach(open -> {
            ports(open.ofBalancer() ? balancersByNode : byNode, open.node()).add(open.port());
            if (!open.floatingAddress().isEmpty()) {
                ports(balancersByHost, open.floatingAddress()).add(open.port());
            }
        });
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
            open.addAll(ports(balancersByNode, node.id()));

            if (exposure.needsSubscriptionPort(node.spec())) {
                open.add(exposure.subscriptionPort());
            }
            List<String> hosts = new ArrayList<>(ObservedAddresses.of(resources.view(), node.id()));
            hosts.addAll(node.spec().hosts());
            virtualIp.filter(_ -> node.spec().master()).ifPresent(hosts::add);
            hosts.forEach(host -> ports(byHost, host).addAll(open));
            // Guests reach these ports at private addresses too, so a worker's report must not add such an address.
            List<String> unconfirmed = ObservedAddresses.of(resources.view(), node.id()).stream()
                    .filter(host -> !node.spec().hosts().contains(host)
                            && HostLiterals.parse(host)
                                    .filter(SpecialNetworks::isPublic)
                                    .isEmpty())
                    .toList();
            hosts.removeAll(unconfirmed);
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

    private static Set<Integer> ports(Map<String, Set<Integer>> all, String key) {
        return all.computeIfAbsent(key, _ -> new TreeSet<>());
    }
}
