package dev.covey.master.cluster.membership.connectivity;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An address and port of a joining machine that a master checks by connecting to it.
 *
 * @param use what the port is for: {@code https}, {@code agents} or {@code raft}
 */
public record DialBackTarget(NodeLink link, String use, int port) {

    /** Returns the targets for each address of a node with these roles; none for a worker. */
    public static List<DialBackTarget> at(Set<NodeRole> roles, List<NodeLink> links, NodePorts ports) {
        return links.stream()
                .flatMap(link -> link.hosts().stream().map(host -> new NodeLink(link.number(), host, link.priority())))
                .flatMap(link -> at(roles, link, ports))
                .toList();
    }

    private static Stream<DialBackTarget> at(Set<NodeRole> roles, NodeLink link, NodePorts ports) {
        DialBackTarget raft = new DialBackTarget(link, "raft", ports.raft());
        if (roles.contains(NodeRole.MASTER)) {
            return Stream.of(
                    new DialBackTarget(link, "https", ports.https()),
                    new DialBackTarget(link, "agents", ports.agents()),
                    raft);
        }
        return roles.contains(NodeRole.WITNESS) ? Stream.of(raft) : Stream.of();
    }
}
