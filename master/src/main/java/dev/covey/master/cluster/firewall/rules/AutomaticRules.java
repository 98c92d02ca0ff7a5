package dev.covey.master.cluster.firewall.rules;

import dev.covey.master.vpn.listeners.OldLinkPlanner;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules that Covey adds so that the network, the cluster and its services keep working. */
final class AutomaticRules {
    static final String SECTION = "automatic";
    static final String SUBSCRIPTIONS = "VPN subscriptions";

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
    private final List<InboundSpec> inbounds;
    private final List<LoadBalancerSpec> balancers;
    private final List<NodePorts> nodePorts;
    private final ExposureSettings exposure;

    AutomaticRules(FirewallInventory inventory) {
        this.inventory = inventory;
        Resources resources = inventory.resources();
        exposure = resources.exposure();
        inbounds = resources.list(VpnKinds.INBOUND).stream().map(Resource::spec).toList();
        balancers = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .toList();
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
        incoming.addAll(inboundPorts(node));
        List<Integer> outgoing = new ArrayList<>(clusterPorts());
        outgoing.addAll(transfers);
        inbounds.forEach(inbound -> outgoing.addAll(inbound.portsByNode().values()));
        balancersOn(node)
                .forEach(balancer -> balancer.members()
                        .forEach(member -> outgoing.add(member.at().port())));

        String text = "Cluster traffic between nodes";
        List<FirewallRule> rules = new ArrayList<>(NETWORK);
        Stream.of(tcp(text, incoming), udp(text, tunnels))
                .forEach(
                        rule -> rules.add(rule.setSource(FirewallCompiler.NODES).build()));
        Stream.of(tcp(text, outgoing), udp(text, tunnels))
                .forEach(rule -> rules.add(rule.setChain(FirewallChain.NODE_OUT)
                        .setDestination(FirewallCompiler.NODES)
                        .build()));
        if (balancersOn(node).stream()
                .anyMatch(each -> !each.listener().floatingAddress().isEmpty())) {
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
        rules.addAll(inboundRules(node.id()));
        if (dropsByDefault && !inbounds.isEmpty()) {
            rules.add(tcp(SUBSCRIPTIONS, https));
        }
        if (exposure.needsSubscriptionPort(spec)) {
            rules.add(tcp("Subscription port", List.of(exposure.subscriptionPort())));
        }
        List<Integer> oldLinks = new OldLinkPlanner(inventory.resources(), node).publicPorts();
        if (!oldLinks.isEmpty()) {
            rules.add(tcp("Old links of imported panels", oldLinks));
        }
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

    private List<FirewallRule.Builder> inboundRules(String node) {
        List<InboundSpec> own =
                inbounds.stream().filter(inbound -> inbound.node().equals(node)).toList();
        List<Integer> datagrams = own.stream()
                .filter(inbound -> inbound.settings().way().usesUdpPort())
                .map(InboundSpec::port)
                .toList();
        List<FirewallRule.Builder> rules = new ArrayList<>();
        if (!inboundPorts(node).isEmpty()) {
            rules.add(tcp("VPN inbounds", inboundPorts(node)));
        }
        if (!datagrams.isEmpty()) {
            rules.add(udp("VPN inbounds", datagrams));
        }
        if (own.stream()
                .anyMatch(inbound -> inbound.tls().flatMap(InboundTls::acme).isPresent())) {
            rules.add(tcp("ACME challenges for inbounds", List.of(80)));
        }
        return rules;
    }

    List<LoadBalancerSpec> balancersOn(String node) {
        return balancers.stream()
                .filter(balancer -> balancer.node().equals(node))
                .toList();
    }

    /** Whether load balancers lead to a published port of the single instance with an id. */
    boolean isSite(String instance, PublishedPort port) {
        return balancers.stream()
                .anyMatch(balancer -> balancer.cluster().equals(instance)
                        && balancer.listener().inside().orElse(0) == port.inside());
    }

    /** Whether the cluster with an id shares a port with another site. */
    boolean sharesPorts(String cluster) {
        List<LoadBalancerSpec> sites =
                balancers.stream().filter(LoadBalancerSpec::sharesPorts).toList();
        return sites.stream().anyMatch(site -> site.cluster().equals(cluster))
                && sites.stream().anyMatch(site -> !site.cluster().equals(cluster));
    }

    List<Integer> inboundPorts(String node) {
        return inbounds.stream()
                .flatMap(inbound -> Stream.ofNullable(inbound.portsByNode().get(node)))
                .distinct()
                .toList();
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

    static FirewallRule.Builder tcp(String text, List<Integer> ports) {
        return accept(text).setProtocol(IpProtocols.TCP).addAllPorts(PortRanges.of(ports));
    }

    private static FirewallRule.Builder udp(String text, List<Integer> ports) {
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
