package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules that Covey adds so that the network, the cluster and its services keep working. */
public final class AutomaticRules {
    static final String SECTION = "automatic";
    /** The text of the rule that opens the HTTPS port to everybody, for subscriptions only. */
    public static final String SUBSCRIPTIONS = "VPN subscriptions";

    /** The section of rules for the network itself, which are the same in every configuration. */
    static final String NETWORK_SECTION = "network";

    private static final List<FirewallRule> NETWORK = Stream.of(
                    neighborDiscovery(FirewallChain.NODE_IN),
                    neighborDiscovery(FirewallChain.NODE_OUT),
                    network("IGMP", "IN ACCEPT -p igmp"),
                    network("IGMP", "OUT ACCEPT -p igmp"),
                    network("DHCP", "IN ACCEPT -p udp -sport 67 -dport 68"),
                    network("DHCP", "OUT ACCEPT -p udp -sport 68 -dport 67"),
                    network("DHCP", "IN ACCEPT -p udp -dport 546 -dest fe80::/10"),
                    network("DHCP", "OUT ACCEPT -p udp -sport 546 -dport 547"),
                    network("DNS for containers", "IN DNS(ACCEPT) -i cvy-*"),
                    network("DNS for containers", "IN DNS(ACCEPT) -i podman*"),
                    network("DHCP for virtual machines", "IN ACCEPT -i cvy-* -p udp -dport 67"),
                    network("DHCP for virtual machines", "OUT ACCEPT -i cvy-* -p udp -sport 67"))
            .flatMap(List::stream)
            .toList();

    /** Instance rules match IPv4 addresses, so link-local IPv6 would bypass them. */
    static final FirewallRule NO_PRIVATE_IPV6 =
            network("No IPv6 in private networks", "IN DROP -i cvy-* -source ::/0").getFirst().toBuilder()
                    .setChain(FirewallChain.INSTANCE_IN)
                    .build();

    private final FirewallInventory inventory;
    private final List<FirewallSource.PeerPort> peerPorts;
    private final List<FirewallSource.FilteredBalancer> balancers;
    private final List<NodePorts> nodePorts;

    AutomaticRules(FirewallInventory inventory) {
        this.inventory = inventory;
        Resources resources = inventory.resources();
        peerPorts = inventory.ask(source -> source.peerPorts(resources));
        balancers = inventory.ask(source -> source.balancers(resources));
        nodePorts = resources.list(CoreKinds.NODE).stream()
                .map(node -> node.spec().ports())
                .distinct()
                .toList();
    }

    /** Returns the rules that precede the administrator's, and so cannot be overridden. */
    List<FirewallRule> mandatory(String node) {
        List<Integer> tunnels = nodePorts.stream().map(NodePorts::tunnels).toList();
        // Workers probe each other's inbounds, and load balancers connect to their members.
        List<Integer> transfers = nodePorts.stream().map(NodePorts::transfers).toList();
        List<Integer> incoming = new ArrayList<>(clusterPorts());
        incoming.addAll(transfers);
        peerPorts.stream().filter(peer -> peer.node().equals(node)).forEach(peer -> incoming.add(peer.port()));
        List<Integer> outgoing = new ArrayList<>(clusterPorts());
        outgoing.addAll(transfers);
        peerPorts.forEach(peer -> outgoing.add(peer.port()));
        balancersOn(node).forEach(balancer -> outgoing.addAll(balancer.memberPorts()));

        String text = "Cluster traffic between nodes";
        List<FirewallRule> rules = new ArrayList<>(NETWORK);
        Stream.of(tcp(text, incoming), udp(text, tunnels))
                .forEach(
                        rule -> rules.add(rule.setSource(FirewallCompiler.NODES).build()));
        Stream.of(tcp(text, outgoing), udp(text, tunnels))
                .forEach(rule -> rules.add(rule.setChain(FirewallChain.NODE_OUT)
                        .setDestination(FirewallCompiler.NODES)
                        .build()));
        if (balancersOn(node).stream().anyMatch(FirewallSource.FilteredBalancer::floating)) {
            FirewallRule.Builder vrrp = accept("VRRP for floating addresses").setProtocol(IpProtocols.VRRP);
            rules.add(vrrp.clone().setSource(FirewallCompiler.NODES).build());
            rules.add(vrrp.setChain(FirewallChain.NODE_OUT).build());
        }
        return rules;
    }

    /** Returns the rules between the administrator's and the policy. */
    List<FirewallRule> services(
            Resource<NodeSpec, NodeStatus> node, List<JoinStringSpec> openJoins, boolean dropsByDefault) {
        NodeSpec spec = node.spec();
        List<Integer> https = List.of(spec.ports().https());
        List<FirewallRule.Builder> rules = new ArrayList<>();
        rules.add(
                tcp("SSH and console for +management", List.of(22, spec.ports().https()))
                        .setSource("+management"));
        // A node behind NAT, or with a new address, must be able to report that address.
        String unknown = "Nodes at unknown addresses (mutual TLS)";
        rules.add(tcp(unknown, clusterPorts()).setChain(FirewallChain.NODE_OUT));
        if (spec.master() || spec.witness()) {
            rules.add(tcp(unknown, List.of(spec.ports().agents(), spec.ports().raft())));
        }
        rules.addAll(inventory.ask(source -> source.services(inventory.resources(), node, dropsByDefault)));
        // A former master keeps renewing the certificate for its own name.
        if (inventory.resources().needOwnCluster().spec().acme().isPresent()
                && (spec.master() || !HostLiterals.isAddress(spec.publicAddress()))) {
            rules.add(tcp("ACME challenges", List.of(80)));
        }
        if (spec.master()) {
            openJoins.stream()
                    .map(JoinStringSpec::cidr)
                    .distinct()
                    .forEach(cidr -> rules.add(
                            tcp("Joining, while a join string is valid", https).setSource(cidr)));
            inventory
                    .stableAddress()
                    .dnsZone()
                    .map(zone -> List.of(zone.port()))
                    .ifPresent(port -> rules.addAll(List.of(tcp("DNS zone", port), udp("DNS zone", port))));
        }
        return rules.stream().map(FirewallRule.Builder::build).toList();
    }

    List<FirewallSource.FilteredBalancer> balancersOn(String node) {
        return balancers.stream()
                .filter(balancer -> balancer.node().equals(node))
                .toList();
    }

    /** Whether load balancers forward traffic to a published port of the single instance with an id. */
    boolean isSite(String instance, FirewallSource.ForwardedPort port) {
        return port.protocol() == IpProtocols.TCP
                && balancers.stream()
                        .anyMatch(balancer ->
                                balancer.target().equals(instance) && balancer.targetPort() == port.inside());
    }

    /** Whether the cluster with an id shares a port with another site. */
    boolean sharesPorts(String cluster) {
        List<FirewallSource.FilteredBalancer> sites = balancers.stream()
                .filter(FirewallSource.FilteredBalancer::sharesPorts)
                .toList();
        return sites.stream().anyMatch(site -> site.target().equals(cluster))
                && sites.stream().anyMatch(site -> !site.target().equals(cluster));
    }

    private List<Integer> clusterPorts() {
        return nodePorts.stream().flatMap(ports -> ports.own().stream()).toList();
    }

    /** Returns a rule that accepts every incoming connection. */
    static FirewallRule.Builder accept(String text) {
        return FirewallRule.newBuilder()
                .setSection(SECTION)
                .setText(text)
                .setChain(FirewallChain.NODE_IN)
                .setAction(FirewallAction.ACCEPT);
    }

    /** Returns a rule that accepts incoming TCP connections to some ports. */
    public static FirewallRule.Builder tcp(String text, List<Integer> ports) {
        return accept(text).setProtocol(IpProtocols.TCP).addAllPorts(PortRanges.of(ports));
    }

    /** Returns a rule that accepts incoming UDP packets to some ports. */
    public static FirewallRule.Builder udp(String text, List<Integer> ports) {
        return tcp(text, ports).setProtocol(IpProtocols.UDP);
    }

    /** Includes multicast listener discovery, as RFC 4890, 4.4.1 requires. */
    private static List<FirewallRule> neighborDiscovery(FirewallChain chain) {
        return List.of(accept("IPv6 neighbor discovery")
                .setSection(NETWORK_SECTION)
                .setChain(chain)
                .setProtocol(IpProtocols.ICMPV6)
                .addAllPorts(PortRanges.parse("types", "130:136,143"))
                .build());
    }

    private static List<FirewallRule> network(String text, String line) {
        return FirewallRuleParser.parse(line).stream()
                .map(rule -> rule.toBuilder()
                        .setSection(NETWORK_SECTION)
                        .setText(text)
                        .build())
                .toList();
    }
}
