package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.AdvertisedAddress;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundListing;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
        List<Target> targets,
        int coefficientMilli,
        boolean live,
        Optional<String> ipv6,
        String fallback) {

    /** One address of the inbound, and how apps list it. */
    public record Target(InboundEndpoint endpoint, InboundListing listing) {}

    /** What a user sees as one server. */
    record Location(String name, int position) {}

    /** Creates a candidate that has one address. */
    public InboundCandidate(
            String inbound, String node, String name, InboundEndpoint target, int coefficientMilli, boolean live) {
        this(
                inbound,
                node,
                name,
                List.of(new Target(target, InboundListing.DEFAULT)),
                coefficientMilli,
                live,
                Optional.empty(),
                "");
    }

    static InboundCandidate of(Resource<InboundSpec, InboundStatus> inbound, Resource<NodeSpec, NodeStatus> node) {
        InboundSettings settings = inbound.spec().settings();
        return new InboundCandidate(
                inbound.id(),
                node.id(),
                inbound.name(),
                targets(node.spec().publicAddress(), inbound.spec()),
                node.spec().coefficientMilli(),
                serves(inbound) && acceptsTraffic(node),
                ipv6(node.spec()).filter(_ -> settings.advertise().isEmpty()),
                settings.fallback() ? settings.stack().title() : "");
    }

    private static List<Target> targets(String worker, InboundSpec inbound) {
        List<InboundEndpoint> endpoints = InboundEndpoint.offered(worker, inbound);
        List<AdvertisedAddress> addresses = inbound.settings().advertised();
        InboundListing listing = inbound.settings().listing();
        return IntStream.range(0, endpoints.size())
                .mapToObj(i -> new Target(
                        endpoints.get(i),
                        addresses.isEmpty() ? listing : addresses.get(i).applyTo(listing)))
                .toList();
    }

    /** Returns a copy for each location among its addresses. */
    Map<Location, InboundCandidate> byLocation() {
        return targets.stream()
                .collect(Collectors.groupingBy(
                        target -> new Location(nameOf(target), target.listing().position()),
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(
                                Collectors.toList(),
                                some -> new InboundCandidate(
                                        inbound, node, name, some, coefficientMilli, live, ipv6, fallback))));
    }

    /** Returns what apps call one of its addresses, with the placeholders still in it. */
    public String nameOf(Target target) {
        return target.listing().displayName().isEmpty()
                ? name
                : target.listing().displayName();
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
