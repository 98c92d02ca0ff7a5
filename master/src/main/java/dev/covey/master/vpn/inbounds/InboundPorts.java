package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.Resource;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the port of an inbound or a hop for which the request names none. */
final class InboundPorts {

    private InboundPorts() {}

    /**
     * Returns the port that a node proposes, or the next one that nothing uses.
     *
     * @param udp whether the UDP port of the same number must be free too
     */
    static int next(Resources resources, Resource<NodeSpec, NodeStatus> node, boolean udp) {
        Set<Integer> taken = ClaimRegistry.of(resources)
                .all()
                .filter(claim -> claim.node().equals(node.id()) || claim.isUnplaced())
                .flatMap(claim -> claim.item() instanceof ClaimedItem.Port port && (udp || !port.udp())
                        ? Stream.of(port.number())
                        : Stream.empty())
                .collect(Collectors.toSet());
        int port = node.spec().ports().inbound();
        while (taken.contains(port) && port < 65_535) {
            port = port < 1024 ? NodePorts.DEFAULT_BASE + 6 : port + 1;
        }
        return port;
    }
}
