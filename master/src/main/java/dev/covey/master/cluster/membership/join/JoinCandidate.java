package dev.covey.master.cluster.membership.join;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import java.util.List;
import java.util.Set;

/**
 * A machine that wants to join, as it describes itself.
 *
 * @param id the id to assign
 * @param name empty to derive a name from the id
 * @param keyPin the pin of the key that the machine has proved it holds
 * @param defaultName whether nobody chose the name, so that it gets a suffix if it is taken
 */
public record JoinCandidate(
        String id,
        String name,
        Set<NodeRole> roles,
        String zone,
        List<NodeLink> links,
        String publicAddress,
        NodePorts ports,
        String keyPin,
        boolean defaultName) {

    public JoinCandidate {
        roles = Set.copyOf(roles);
        links = List.copyOf(links);
    }

    /** Returns the validated spec of the future node. */
    public NodeSpec spec() {
        return new NodeSpec(roles, zone, links, publicAddress, ports, keyPin, NodeSpec.Availability.ACTIVE, 1000);
    }
}
