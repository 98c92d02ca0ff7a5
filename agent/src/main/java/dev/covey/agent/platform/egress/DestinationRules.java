package dev.covey.agent.platform.egress;

import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.SpecialNetworks;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes the nftables rules that distinguish internet destinations from private networks and the cluster's nodes. The
 * rules are used for VPN users and for guests. They end in the chains {@code pass} and {@code refuse}, which the
 * caller's table defines.
 */
public final class DestinationRules {
    private DestinationRules() {}

    /**
     * Returns the chains {@code nodes} and {@code internet}.
     *
     * @param nodes open TCP ports by address of the cluster's nodes
     * @param local matches packets to this machine
     * @param alsoPrivate whether the open ports are reached at private addresses too
     */
    public static String chains(Map<InetAddress, Set<Integer>> nodes, String local, boolean alsoPrivate) {
        return chain("nodes", nodeRules(nodes, local, alsoPrivate ? "goto pass" : "return"))
                + chain("internet", "jump nodes\n" + match(SpecialNetworks.ALL, "goto refuse") + "goto pass\n");
    }

    /** Returns the rules for an allow list. A range does not open the nodes in it; a single address does. */
    public static String allowing(List<CidrBlock> networks) {
        List<CidrBlock> single =
                networks.stream().filter(CidrBlock::isSingleAddress).toList();
        return match(SpecialNetworks.METADATA, "goto refuse")
                + match(single, "goto pass")
                + "jump nodes\n"
                + match(networks, "goto pass")
                + "goto internet\n";
    }

    private static String nodeRules(Map<InetAddress, Set<Integer>> nodes, String local, String verdict) {
        Map<String, Set<String>> open = new TreeMap<>();
        nodes.forEach(
                (address, ports) -> ports.forEach(port -> open.computeIfAbsent(family(address), _ -> new TreeSet<>())
                        .add(address.getHostAddress() + " . " + port)));
        return rules(open, "daddr . tcp dport", verdict)
                + match(nodes.keySet().stream().map(DestinationRules::single).toList(), "goto refuse")
                // Every address of this machine, whether the masters know it or not.
                + local + " goto refuse\n"
                + "fib daddr type { broadcast, anycast } goto refuse\n";
    }

    /** Returns rules that give packets to these ranges a verdict. */
    public static String match(List<CidrBlock> networks, String verdict) {
        Map<String, Set<String>> elements = new TreeMap<>();
        networks.forEach(each -> elements.computeIfAbsent(family(each.address()), _ -> new TreeSet<>())
                .add(each.toString()));
        return rules(elements, "daddr", verdict);
    }

    private static String rules(Map<String, Set<String>> byFamily, String key, String verdict) {
        StringBuilder rules = new StringBuilder();
        byFamily.forEach((family, elements) ->
                rules.append("%s %s { %s } %s\n".formatted(family, key, String.join(", ", elements), verdict)));
        return rules.toString();
    }

    /** Returns a chain with these rules. */
    public static String chain(String name, String rules) {
        return "chain " + name + " {\n" + rules + "}\n";
    }

    private static String family(InetAddress address) {
        return address instanceof Inet4Address ? "ip" : "ip6";
    }

    private static CidrBlock single(InetAddress address) {
        return new CidrBlock(address, address.getAddress().length * Byte.SIZE);
    }
}
