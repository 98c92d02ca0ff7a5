package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.net.CidrBlock;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallAddressSet;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the rules that decide a new connection, as the kernels on its path would. */
public record FirewallEvaluator(FirewallInventory inventory, FirewallCompiler compiler) {
    /**
     * The first packet of a connection.
     *
     * @param port the destination port, or the ICMP type
     * @param device the network interface; if empty, rules that name one do not match
     */
    public record Packet(
            InetAddress source, InetAddress destination, int protocol, int sourcePort, int port, String device) {}

    /** A rule that matched on the node with an id. */
    public record Decision(String node, FirewallRule rule) {
        /** Returns whether the packet passes. */
        public boolean accepts() {
            return rule.getAction() == FirewallAction.ACCEPT;
        }

        /** Returns whether the rule is the one that goes away with the last VPN inbound. */
        public boolean isForSubscriptions() {
            return rule.getText().equals(AutomaticRules.SUBSCRIPTIONS);
        }
    }

    /** Returns the decision that stops a packet, or else the last one; empty if it is unfiltered. */
    public Optional<Decision> decide(Packet packet) {
        Optional<String> fromNode = inventory.nodeAt(packet.source());
        Optional<String> toNode = inventory.nodeAt(packet.destination());
        if (fromNode.isPresent() && fromNode.equals(toNode)) {
            return Optional.empty();
        }
        Optional<String> fromWorker = workerOf(packet.source());
        Packet arriving = fromWorker
                .filter(_ -> !fromWorker.equals(toNode))
                .map(worker -> masqueraded(packet, worker))
                .orElse(packet);
        return Stream.of(
                        fromNode.flatMap(node -> first(node, FirewallChain.NODE_OUT, packet)),
                        fromWorker.flatMap(node -> first(node, FirewallChain.INSTANCE_OUT, packet)),
                        toNode.flatMap(node -> incoming(node, arriving)),
                        workerOf(packet.destination())
                                .filter(node -> !fromNode.equals(Optional.of(node)))
                                .flatMap(node -> first(node, FirewallChain.INSTANCE_IN, packet)))
                .flatMap(Optional::stream)
                .reduce((earlier, later) -> earlier.accepts() ? later : earlier);
    }

    /** Returns a node's decision on a packet that is addressed to it. */
    public Optional<Decision> incoming(String node, Packet packet) {
        return first(node, FirewallChain.PUBLISHED, packet).or(() -> first(node, FirewallChain.NODE_IN, packet));
    }

    private Optional<String> workerOf(InetAddress address) {
        return inventory
                .instanceAt(address)
                .map(FirewallSource.FilteredWorkload::node)
                .filter(node -> !node.isEmpty());
    }

    /** Other nodes see an instance's connections come from its worker. */
    private Packet masqueraded(Packet packet, String worker) {
        InetAddress source = inventory.addressesOf(worker).stream()
                .map(InetAddress::ofLiteral)
                .filter(Inet4Address.class::isInstance)
                .findFirst()
                .orElse(packet.source());
        return new Packet(
                source, packet.destination(), packet.protocol(), packet.sourcePort(), packet.port(), packet.device());
    }

    private Optional<Decision> first(String node, FirewallChain chain, Packet packet) {
        FirewallRuleset ruleset = compiler.compile(node);
        return ruleset.getRulesList().stream()
                .filter(rule -> rule.getChain() == chain && matches(ruleset, rule, packet))
                .findFirst()
                .map(rule -> new Decision(node, rule));
    }

    private static boolean matches(FirewallRuleset ruleset, FirewallRule rule, Packet packet) {
        InetAddress instance = rule.getChain() == FirewallChain.INSTANCE_IN ? packet.destination() : packet.source();
        return covers(rule, packet.protocol(), packet.port())
                && PortRanges.matches(rule.getSourcePortsList(), packet.sourcePort())
                && (rule.getInstanceAddress().isEmpty()
                        || rule.getInstanceAddress().equals(instance.getHostAddress()))
                && matchesDevice(rule.getDevice(), packet.device())
                && contains(ruleset, rule.getSource(), packet.source())
                && contains(ruleset, rule.getDestination(), packet.destination());
    }

    static boolean covers(FirewallRule rule, int protocol, int port) {
        return (rule.getProtocol() == 0 || rule.getProtocol() == protocol)
                && PortRanges.matches(rule.getPortsList(), port);
    }

    private static boolean matchesDevice(String pattern, String device) {
        return pattern.endsWith("*")
                ? device.startsWith(pattern.replace("*", ""))
                : pattern.isEmpty() || pattern.equals(device);
    }

    private static boolean contains(FirewallRuleset ruleset, String set, InetAddress address) {
        return set.isEmpty()
                || networks(ruleset, set).stream()
                        .anyMatch(network -> CidrBlock.parse(network).contains(address));
    }

    static List<String> networks(FirewallRuleset ruleset, String name) {
        return ruleset.getSetsList().stream()
                .filter(set -> set.getName().equals(name))
                .findFirst()
                .<List<String>>map(FirewallAddressSet::getNetworksList)
                .orElse(List.of());
    }
}
