package dev.covey.master.vpn;

import dev.covey.master.cluster.firewall.rules.AutomaticRules;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.membership.PublicPorts;
import dev.covey.master.vpn.inbounds.InboundWorkload;
import dev.covey.master.vpn.listeners.ImportedUrlPlanner;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallRule;
import java.util.List;
import java.util.stream.Stream;

/** The ports that the VPN opens on nodes: those of inbounds, of their hops and of subscriptions. */
public record VpnPorts() implements FirewallSource, PublicPorts {
    @Override
    public List<PeerPort> peerPorts(Resources resources) {
        // Workers probe each other's inbounds, and hops connect to each other.
        return resources.list(VpnKinds.INBOUND).stream()
                .flatMap(inbound -> inbound.spec().portsByNode().entrySet().stream())
                .map(each -> new PeerPort(each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    public List<FirewallRule.Builder> services(
            Resources resources, Resource<NodeSpec, NodeStatus> node, boolean dropsByDefault) {
        List<InboundSpec> own = InboundWorkload.inboundsOn(resources, node.id()).stream()
                .map(Resource::spec)
                .toList();
        ExposureSettings exposure = resources.exposure();
        boolean orders = own.stream()
                .anyMatch(inbound -> inbound.tls().flatMap(InboundTls::acme).isPresent());
        boolean hasInbounds = !resources.list(VpnKinds.INBOUND).isEmpty();
        return Stream.of(
                        AutomaticRules.tcp("VPN inbounds", inboundPorts(resources, node.id())),
                        AutomaticRules.udp(
                                "VPN inbounds",
                                own.stream()
                                        .filter(inbound ->
                                                inbound.settings().stack().usesUdpPort())
                                        .map(InboundSpec::port)
                                        .toList()),
                        AutomaticRules.tcp("ACME challenges for inbounds", portIf(orders, SharedPorts.HTTP)),
                        AutomaticRules.tcp(
                                AutomaticRules.SUBSCRIPTIONS,
                                portIf(
                                        dropsByDefault && hasInbounds,
                                        node.spec().ports().https())),
                        AutomaticRules.tcp(
                                "Subscription port",
                                portIf(exposure.needsSubscriptionPort(node.spec()), exposure.subscriptionPort())),
                        AutomaticRules.tcp(
                                "Imported subscription URLs of imported panels",
                                new ImportedUrlPlanner(resources, node).publicPorts()))
                .filter(rule -> rule.getPortsCount() > 0)
                .toList();
    }

    @Override
    public List<String> outputWarnings(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return inboundPorts(resources, node.id()).isEmpty()
                ? List.of()
                : List.of("The OUT rules of node '%s' also restrict its VPN users.".formatted(node.name()));
    }

    @Override
    public Stream<OpenPort> ports(Resources resources) {
        return Stream.concat(
                resources.list(VpnKinds.INBOUND).stream()
                        .filter(inbound -> inbound.spec().settings().stack().usesTcpPort())
                        .map(inbound -> new OpenPort(
                                inbound.spec().node(), inbound.spec().port(), "", false)),
                resources.list(CoreKinds.NODE).stream()
                        .flatMap(node -> new ImportedUrlPlanner(resources, node)
                                .publicPorts().stream().map(port -> new OpenPort(node.id(), port, "", false))));
    }

    @Override
    public List<Kind> inputs() {
        return List.of(VpnKinds.INBOUND, VpnKinds.PANEL);
    }

    private static List<Integer> inboundPorts(Resources resources, String node) {
        return resources.list(VpnKinds.INBOUND).stream()
                .flatMap(inbound ->
                        Stream.ofNullable(inbound.spec().portsByNode().get(node)))
                .distinct()
                .toList();
    }

    private static List<Integer> portIf(boolean needed, int port) {
        return needed ? List.of(port) : List.of();
    }
}
