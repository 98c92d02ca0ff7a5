package dev.covey.agent.vpn.egress;

import dev.covey.model.CidrBlock;
import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.NodeAddress;
import java.util.List;

/**
 * Where the users of one inbound may connect, beyond the rule that the internet is open.
 *
 * @param allowed private networks that the operator has opened
 * @param nodes the cluster's own addresses, which are open only on their public ports
 */
public record EgressPolicy(List<CidrBlock> allowed, List<NodeAddress> nodes) {
    /** Copies the lists and checks the ports. */
    public EgressPolicy {
        allowed = List.copyOf(allowed);
        nodes = List.copyOf(nodes);
        nodes.forEach(node -> node.getPublicPortsList().forEach(port -> FieldChecks.port("port", port)));
    }

    /** Reads the policy that a master sent; refuses a malformed one with a problem. */
    public static EgressPolicy of(EgressItem item) {
        return new EgressPolicy(
                item.getAllowedNetworksList().stream().map(CidrBlock::parse).toList(), item.getNodesList());
    }
}
