package dev.covey.master.vpn;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.NodePorts;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.Map;

/** Tracks the ports that Covey uses on a node, to find free ones. It does not know about other programs. */
public final class PortPlan {

    private final Resource<NodeSpec, NodeStatus> node;
    private final Map<Integer, String> taken = new HashMap<>();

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
            if (inbound.spec().node().equals(node.id()) && !inbound.id().equals(except)) {
                taken.put(inbound.spec().port(), "inbound '" + inbound.name() + "'");
            }
        }
        resources.list(Type.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().node().equals(node.id()))
                .flatMap(balancer -> balancer.spec().ports().stream())
                .forEach(port -> taken.put(port, "an elastic cluster"));
    }

    /** Refuses a port that is taken. */
    public int free(int port) {
        FieldChecks.port("port", port);
        String by = taken.get(port);
        if (by != null) {
            throw CommandPreconditions.conflict(
                    "port_taken",
                    "Port %d of node '%s' is in use by %s. Choose another.".formatted(port, node.name(), by));
        }
        return port;
    }

    /** The port that the node proposes, or the next free one. */
    int next() {
        int port = node.spec().ports().inbound();
        while (taken.containsKey(port) && port < 65535) {
            port = port < 1024 ? NodePorts.DEFAULT_BASE + 6 : port + 1;
        }
        return free(port);
    }
}
