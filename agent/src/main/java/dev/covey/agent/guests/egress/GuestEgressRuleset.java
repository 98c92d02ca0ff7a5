package dev.covey.agent.guests.egress;

import static dev.covey.agent.platform.egress.DestinationRules.chain;
import static dev.covey.agent.platform.egress.DestinationRules.match;

import dev.covey.agent.platform.egress.DestinationRules;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.wire.v1.NetworkAttachmentItem;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the nftables chains for all packets that come from Covey's bridges, tap devices and tunnel.
 *
 * @param node the worker's id
 * @param nodes load balancers' ports by address of the cluster's nodes
 * @param resolvers the worker's name servers, which containers use directly
 * @param nodeInstances the network attachments of instances that are nodes themselves
 */
record GuestEgressRuleset(
        String node,
        List<CidrBlock> allowed,
        Map<InetAddress, Set<Integer>> nodes,
        List<CidrBlock> resolvers,
        List<NetworkAttachmentItem> nodeInstances) {

    // The hook is between connection tracking and destination NAT, so it sees the address that the guest asked for.
    // Only a new connection is reset: during a migration, an open one may have no route for a moment.
    // A service address that NAT has not replaced must not leave the worker.
    private static final String CHAINS = """
        chain refuse {
        tcp flags & (syn | ack) == syn reject with tcp reset
        drop
        }
        chain pass {
        accept
        }
        chain incoming {
        type filter hook prerouting priority -145; policy accept;
        iifname "cvy-*" goto guest
        }
        chain forward {
        type filter hook forward priority -12; policy accept;
        iifname "cvy-*" ip daddr %s goto refuse
        }
        """.formatted(NetworkNames.SERVICE_RANGE);

    private static final String GUEST_RULES = """
        ct direction reply accept
        ct state related meta l4proto icmp accept
        udp dport 67 fib daddr type { local, broadcast } accept
        meta l4proto { tcp, udp } th dport 53 goto name_servers
        goto destination
        """;

    /** Returns the content of the table. */
    String text() {
        // Neighbours are known by their route, since an operator could give a network the range of the worker's own.
        // The rules of each network decide who may enter it.
        StringBuilder destination = new StringBuilder(
                """
            ip daddr %s accept
            fib daddr oifname { "%s", "%s" } goto refuse
            meta nfproto ipv4 fib daddr type unicast fib daddr oifname "cvy-*" accept
            iifname "%3$s" goto node_instance
            """.formatted(NetworkNames.SERVICE_RANGE, BridgeNames.shared(node), BridgeNames.forNodes(node)));
        nodeInstances.forEach(each -> destination.append("iifname \"%s\" ip saddr %s goto node_instance\n"
                .formatted(BridgeNames.name(node, each.getNetwork()), CidrBlock.parse(each.getAddress()))));
        return CHAINS
                + DestinationRules.chains(nodes, "fib daddr type local", true)
                + chain("guest", GUEST_RULES)
                + chain(
                        "name_servers",
                        "fib daddr type local accept\n" + match(resolvers, "accept") + "goto destination\n")
                + chain("destination", destination + DestinationRules.allowing(allowed))
                + chain("node_instance", match(SpecialNetworks.METADATA, "goto refuse") + "accept\n");
    }
}
