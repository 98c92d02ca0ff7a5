package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import java.util.List;
import java.util.Optional;

/**
 * An inbound that a subscription may offer for its route.
 *
 * @param inbound its id
 * @param node the id of its node
 * @param name the inbound's name
 * @param targets its addresses, at least one
 * @param coefficientMilli the node's traffic coefficient, in thousandths
 * @param live whether it can be offered now
 * @param ipv6 a second address of the node, for users who have only IPv6
 * @param fallback the title of its protocol and transport if it is a fallback, otherwise empty
 */
public record InboundCandidate(
        String inbound,
        String node,
        String name,
        List<InboundEndpoint> targets,
        int coefficientMilli,
        boolean live,
        Optional<String> ipv6,
        String fallback) {

    /** Creates a candidate that has one address. */
    public InboundCandidate(
            String inbound, String node, String name, InboundEndpoint target, int coefficientMilli, boolean live) {
        this(inbound, node, name, List.of(target), coefficientMilli, live, Optional.empty(), "");
    }

    static InboundCandidate of(Resource<InboundSpec, InboundStatus> inbound, Resource<NodeSpec, NodeStatus> node) {
        InboundSettings settings = inbound.spec().settings();
        return new InboundCandidate(
                inbound.id(),
                node.id(),
                inbound.name(),
                InboundEndpoint.offered(node.spec().publicAddress(), inbound.spec()),
                node.spec().coefficientMilli(),
                serves(inbound) && acceptsTraffic(node),
                ipv6(node.spec()).filter(_ -> settings.advertise().isEmpty()),
                settings.fallback() ? settings.stack().title() : "");
    }

    /** A name has its own records, and another public address may be meant to hide the node's. */
    private static Optional<String> ipv6(NodeSpec node) {
        return node.links().stream()
                .filter(link -> link.address().equals(node.publicAddress()))
                .filter(link -> HostLiterals.parse(link.address()).isPresent())
                .flatMap(link -> link.ipv6().stream())
                .filter(host -> !HostLiterals.isPrivate(host))
                .findFirst();
    }

    private static boolean serves(Resource<InboundSpec, InboundStatus> inbound) {
        return inbound.status()
                .filter(s -> s.state() == InboundStatus.State.ACTIVE)
                .isPresent();
    }

    private static boolean acceptsTraffic(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().worker()
                && node.spec().availability() == NodeSpec.Availability.ACTIVE
                && node.status().filter(NodeStatus::takesTraffic).isPresent();
    }
}
