package dev.covey.master.vpn;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ExposureSettings;
import dev.covey.model.FieldChecks;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NodePorts;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SharedPorts;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Tracks the ports that Covey uses on a node, to find free ones. It does not know about other programs. */
public final class PortPlan {

    private final Resource<NodeSpec, NodeStatus> node;
    private final Map<Integer, String> taken = new HashMap<>();
    private final Set<Integer> shared = new HashSet<>();
    private final Set<Integer> ofInbounds = new HashSet<>();
    private final OptionalInt subscriptions;

    /**
     * The ports of a node.
     *
     * @param except id of an inbound that is left out; empty for none
     */
    public PortPlan(Resources resources, Resource<NodeSpec, NodeStatus> node, String except) {
        this.node = node;
        NodePorts ports = node.spec().ports();
        taken.put(ports.https(), "HTTPS");
        if (node.spec().master()) {
            taken.put(ports.agents(), "agents");
            taken.put(ports.raft(), "Raft");
        }
        for (Resource<InboundSpec, InboundStatus> inbound : resources.list(Type.INBOUND)) {
            inbound.spec().hops().stream()
                    .filter(hop -> hop.node().equals(node.id()) && !inbound.id().equals(except))
                    .forEach(hop -> taken.put(hop.port(), "a hop of inbound '" + inbound.name() + "'"));
            if (inbound.spec().node().equals(node.id()) && !inbound.id().equals(except)) {
                taken.put(inbound.spec().port(), "inbound '" + inbound.name() + "'");
                ofInbounds.add(inbound.spec().port());
                if (inbound.spec().settings().ownSite()) {
                    shared.add(inbound.spec().port());
                }
            }
        }
        resources.list(Type.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer -> balancer.node().equals(node.id()))
                .forEach(this::add);
        ExposureSettings exposure = resources.exposure();
        boolean opens = exposure.needsSubscriptionPort(node.spec()) && !taken.containsKey(exposure.subscriptionPort());
        subscriptions = opens ? OptionalInt.of(exposure.subscriptionPort()) : OptionalInt.empty();
        subscriptions.ifPresent(port -> taken.put(port, "subscriptions"));
    }

    /**
     * Returns the subscription port if this node opens it. A node that becomes a master leaves the port to an inbound
     * or a load balancer that already has it.
     */
    public OptionalInt subscriptionPort() {
        return subscriptions;
    }

    private void add(LoadBalancerSpec balancer) {
        balancer.exclusivePorts().forEach(port -> taken.put(port, "an elastic cluster"));
        for (int port : balancer.site().ports().numbers()) {
            taken.putIfAbsent(port, "the cluster's sites");
            shared.add(port);
        }
    }

    /** Refuses a port that is taken. */
    public int free(int port) {
        FieldChecks.port("port", port);
        if (taken.containsKey(port)) {
            boolean shareable = port == SharedPorts.TLS && shared.contains(port) && !ofInbounds.contains(port);
            throw refusal(
                    port,
                    shareable
                            ? "Choose another, or make one of their domains an inbound's masquerade with --own-site."
                            : "Choose another.");
        }
        return port;
    }

    /** Refuses a port that is taken by something that does not share it with sites. */
    public void freeToShare(int port) {
        if (taken.containsKey(port) && !shared.contains(port)) {
            throw refusal(
                    port,
                    ofInbounds.contains(port)
                            ? "Move the inbound to another port first. With --own-site it can then share port 443."
                            : "Sites need that port.");
        }
    }

    /** Refuses a port for an inbound that shares it with sites, unless nothing else uses it. */
    void freeForOwnSite(int port) {
        if (ofInbounds.contains(port) || !shared.contains(port)) {
            free(port);
        }
    }

    private ProblemException refusal(int port, String advice) {
        return CommandPreconditions.conflict(
                "port_taken",
                "Port %d of node '%s' is in use by %s. %s".formatted(port, node.name(), taken.get(port), advice));
    }

    /** The port that the node proposes, or the next free one. */
    int next() {
        int port = node.spec().ports().inbound();
        while (taken.containsKey(port) && port < 65535) {
            port = port < 1024 ? NodePorts.DEFAULT_BASE + 6 : port + 1;
        }
        return free(port);
    }

    /** Returns whether Covey uses a port for anything but old links, which give way to everything else. */
    boolean isTaken(int port) {
        return taken.containsKey(port);
    }
}
