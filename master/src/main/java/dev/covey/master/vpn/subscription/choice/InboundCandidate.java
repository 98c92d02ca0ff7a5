package dev.covey.master.vpn.subscription.choice;

import dev.covey.master.vpn.subscription.profile.InboundEndpoint;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;

/**
 * An inbound that a subscription may offer for its route.
 *
 * @param inbound its id
 * @param node the id of its node
 * @param name the inbound's name
 * @param coefficientMilli the node's traffic coefficient, in thousandths
 * @param live whether it can be offered now
 */
public record InboundCandidate(
        String inbound,
        String node,
        String name,
        InboundEndpoint target,
        int coefficientMilli,
        boolean live) {

    static InboundCandidate of(
            Resource<InboundSpec, InboundStatus> inbound, Resource<NodeSpec, NodeStatus> node) {
        return new InboundCandidate(
                inbound.id(),
                node.id(),
                inbound.name(),
                InboundEndpoint.of(node.spec(), inbound.spec()),
                node.spec().coefficientMilli(),
                serves(inbound) && carries(node));
    }

    private static boolean serves(Resource<InboundSpec, InboundStatus> inbound) {
        return inbound.status().filter(s -> s.state() == InboundStatus.State.ACTIVE).isPresent();
    }

    private static boolean carries(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().worker()
                && node.spec().availability() == NodeSpec.Availability.ACTIVE
                && node.status().filter(s -> s.state() == NodeStatus.State.READY).isPresent();
    }
}
