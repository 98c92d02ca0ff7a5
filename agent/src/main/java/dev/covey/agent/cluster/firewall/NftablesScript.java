package dev.covey.agent.cluster.firewall;

import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.model.FieldChecks;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.net.CidrBlock;
import dev.covey.wire.FirewallSets;
import dev.covey.wire.v1.FirewallAddressSet;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import dev.covey.wire.v1.PortRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates compiled rules to input for {@code nft -f}, which replaces the table in one transaction.
 *
 * <p>While a change awaits confirmation (a trial), the table holds both the confirmed and the new ruleset. The new
 * ruleset applies only while a set element with a timeout exists. When that element expires, the kernel returns to the
 * confirmed rules by itself.
 */
final class NftablesScript {
    private static final int ICMP = 1;
    private static final int ICMPV6 = 58;

    /** Priorities between -200 and -100 run after connection tracking and before destination NAT. */
    private static final List<Hook> HOOKS = List.of(
            new Hook(FirewallChain.INSTANCE_OUT, "prerouting priority -141", "iif lo accept"),
            // A guest's query is for its name server, even if an instance publishes port 53.
            new Hook(FirewallChain.PUBLISHED, "prerouting priority -140", """
                    iif lo accept
                    fib daddr type != local accept
                    iifname "cvy-*" meta l4proto { tcp, udp } th dport 53 accept"""),
            // The rule for containers' DNS does not match a query that has been redirected to another port.
            new Hook(FirewallChain.NODE_IN, "input priority 10", """
                    iif lo accept
                    iifname "cvy-*" meta l4proto udp ct original proto-dst 53 accept
                    iifname "cvy-*" meta l4proto tcp ct original proto-dst 53 accept"""),
            // Published ports have had their rules, but connections to a cluster's name have not.
            new Hook(
                    FirewallChain.INSTANCE_IN,
                    "forward priority 10",
                    "meta nfproto ipv6 ct status dnat accept\nct status dnat ct original ip daddr != %s accept"
                            .formatted(NetworkNames.SERVICE_RANGE)),
            new Hook(FirewallChain.NODE_OUT, "output priority -140", "oif lo accept"));

    private record Hook(FirewallChain chain, String position, String exemptions) {
        String name() {
            return chain.name().toLowerCase(Locale.ROOT);
        }
    }

    private enum Family {
        IPV4("ip", "ipv4", 4),
        IPV6("ip6", "ipv6", 16);

        final String header;
        final String protocol;
        final int addressBytes;

        Family(String header, String protocol, int addressBytes) {
            this.header = header;
            this.protocol = protocol;
            this.addressBytes = addressBytes;
        }
    }

    private final StringBuilder text = new StringBuilder();
    private final Set<String> counters = new HashSet<>();
    private final int logGroup;
    private final Map<String, Long> packets;

    /** Starts a single-use script whose counters continue from {@code packets}, by rule id. */
    NftablesScript(String table, int logGroup, Map<String, Long> packets) {
        this.logGroup = logGroup;
        this.packets = packets;
        text.append(NftablesTable.deletion(table)).append("table " + table + " {\n");
        chain("refuse", "meta l4proto tcp reject with tcp reset\nreject\n");
    }

    /** Drops new connections that destination NAT forwards from these ports, each for a time. */
    NftablesScript closing(Map<Integer, Duration> ports) {
        if (!ports.isEmpty()) {
            StringJoiner elements = new StringJoiner(", ");
            ports.forEach((port, time) -> elements.add(port + " timeout " + (time.toSeconds() + 1) + "s"));
            text.append("set closing { type inet_service; flags timeout; elements = { %s }; }\n".formatted(elements));
            chain("closing", """
                    type filter hook forward priority 9; policy accept;
                    ct state new ct status dnat meta l4proto tcp ct original proto-dst @closing drop
                    ct state new ct status dnat meta l4proto udp ct original proto-dst @closing drop
                    """);
        }
        return this;
    }

    String render(FirewallRuleset confirmed) {
        ruleset("confirmed_", confirmed);
        return finish(false);
    }

    String render(FirewallRuleset confirmed, FirewallRuleset trial, Duration remaining) {
        ruleset("confirmed_", confirmed);
        ruleset("trial_", trial);
        // A timeout of zero would mean forever.
        text.append("set trial { type nf_proto; timeout %dms; elements = { ipv4, ipv6 }; }\n"
                .formatted(Math.max(100, remaining.toMillis())));
        return finish(true);
    }

    private String finish(boolean trial) {
        for (Hook hook : HOOKS) {
            chain(hook.name(), """
                    type filter hook %s; policy accept;
                    ct state established,related accept
                    %s
                    %s
                    goto confirmed_%s
                    """.formatted(
                            hook.position(),
                            hook.exemptions(),
                            trial ? "meta nfproto @trial goto trial_" + hook.name() : "",
                            hook.name()));
        }
        return text.append("}\n").toString();
    }

    private void ruleset(String prefix, FirewallRuleset ruleset) {
        Map<String, String> sets = new HashMap<>();
        for (FirewallAddressSet set : ruleset.getSetsList()) {
            String name = prefix + sets.size() + "_";
            sets.put(set.getName(), name);
            Stream.of(Family.values()).forEach(family -> set(name, family, set));
        }
        ruleset.getRulesList().forEach(rule -> counter(checked(rule.getId(), "[0-9a-f]{1,32}")));
        for (Hook hook : HOOKS) {
            StringBuilder body = new StringBuilder(openConnections(hook.chain(), sets));
            if (hook.chain() == FirewallChain.NODE_IN && ruleset.getRulesCount() > 0) {
                body.append("ct state invalid drop\n");
            }
            for (FirewallRule rule : ruleset.getRulesList()) {
                if (rule.getChain() == hook.chain()) {
                    families(rule).forEach(family -> body.append(rule(match(rule, family, sets), rule, ruleset)));
                }
            }
            chain(prefix + hook.name(), body.toString());
        }
    }

    /**
     * Connection tracking may start with this table. It then takes the next packet of an open TCP connection for a new
     * connection, in whichever direction that packet goes. Such a packet has no SYN flag, so it cannot open one. An
     * incoming packet from outside the cluster still has to pass the rules, because the kernel's reset would answer a
     * port scan.
     */
    private static String openConnections(FirewallChain chain, Map<String, String> sets) {
        String accept = "tcp flags & (syn | rst | ack) == ack ct state new accept\n";
        String nodes = sets.get(FirewallSets.NODES);
        if (chain == FirewallChain.NODE_IN && nodes != null) {
            return Stream.of(Family.values())
                    .map(family -> "%s saddr @%s%s %s".formatted(family.header, nodes, family.protocol, accept))
                    .collect(Collectors.joining());
        }
        return chain == FirewallChain.NODE_OUT ? accept : "";
    }

    private void set(String name, Family family, FirewallAddressSet set) {
        String elements = set.getNetworksList().stream()
                .map(CidrBlock::parse)
                .filter(network -> network.address().getAddress().length == family.addressBytes)
                .map(CidrBlock::toString)
                .collect(Collectors.joining(", "));
        text.append("set %s%s { type %2$s_addr; flags interval; auto-merge; %3$s}\n"
                .formatted(name, family.protocol, elements.isEmpty() ? "" : "elements = { " + elements + " }; "));
    }

    private void counter(String id) {
        if (counters.add(id)) {
            text.append("counter rule_%s { packets %d bytes 0; }\n".formatted(id, packets.getOrDefault(id, 0L)));
        }
    }

    private void chain(String name, String body) {
        text.append("chain " + name + " {\n" + body + "}\n");
    }

    private static Stream<Family> families(FirewallRule rule) {
        // Private networks have only IPv4 addresses.
        return Stream.of(Family.values())
                .filter(family -> family == Family.IPV4
                        ? rule.getProtocol() != ICMPV6
                        : rule.getProtocol() != ICMP
                                && rule.getInstanceAddress().isEmpty());
    }

    private String rule(String match, FirewallRule rule, FirewallRuleset ruleset) {
        String verdict = switch (rule.getAction()) {
            case ACCEPT -> "accept";
            case REJECT -> "goto refuse";
            case DROP, UNRECOGNIZED -> "drop";
        };
        // Logging is a separate rule, because packets over the limit would skip the verdict.
        String log = "%s limit rate %d/hour burst %d packets log prefix \"%s\" group %d\n"
                .formatted(match, ruleset.getLogsPerHour(), ruleset.getLogBurst(), rule.getId(), logGroup);
        return (rule.getLog() ? log : "") + "%s counter name rule_%s %s\n".formatted(match, rule.getId(), verdict);
    }

    private static String match(FirewallRule rule, Family family, Map<String, String> sets) {
        StringJoiner match = new StringJoiner(" ").add("meta nfproto " + family.protocol);
        if (!rule.getInstanceAddress().isEmpty()) {
            match.add(rule.getChain() == FirewallChain.INSTANCE_IN ? "ip daddr" : "ip saddr")
                    .add(checked(rule.getInstanceAddress(), "[0-9.]+"));
        }
        if (!rule.getDevice().isEmpty()) {
            match.add(rule.getChain() == FirewallChain.NODE_OUT ? "oifname" : "iifname")
                    .add('"' + checked(rule.getDevice(), "[\\w.-]+\\*?") + '"');
        }
        if (!rule.getSource().isEmpty()) {
            match.add(family.header + " saddr @" + sets.get(rule.getSource()) + family.protocol);
        }
        if (!rule.getDestination().isEmpty()) {
            match.add(family.header + " daddr @" + sets.get(rule.getDestination()) + family.protocol);
        }
        if (rule.getProtocol() != 0) {
            match.add("meta l4proto " + rule.getProtocol());
        }
        if (rule.getSourcePortsCount() > 0) {
            match.add("th sport").add(ranges(rule.getSourcePortsList()));
        }
        if (rule.getPortsCount() > 0) {
            String field = switch (rule.getProtocol()) {
                case ICMP -> "icmp type";
                case ICMPV6 -> "icmpv6 type";
                default -> "th dport";
            };
            match.add(field).add(ranges(rule.getPortsList()));
        }
        return match.toString();
    }

    private static String ranges(List<PortRange> ranges) {
        return ranges.stream()
                .map(range -> range.getFirst() + (range.getLast() > range.getFirst() ? "-" + range.getLast() : ""))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    /** The script runs as root, so no text from the network enters it unchecked. */
    private static String checked(String word, String pattern) {
        FieldChecks.that(word.matches(pattern), "rule", pattern, word);
        return word;
    }
}
