package dev.covey.master.cluster.addresses;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.DnsZone;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the records of the cluster's DNS zone: the apex (ready masters), {@code masters}, {@code active}, each node,
 * and each of the products' services.
 *
 * @param active node id, if one is known
 */
record ZoneRecords(Resources resources, Optional<String> active, List<ServiceNames> products) {

    /** The label of the zone's name server. It ignores readiness, to match the parent's glue records. */
    static final String MASTERS = "masters";

    /** Maximum addresses per response, to fit a 512-byte packet. */
    private static final int MOST = 16;

    private static final Pattern LITERAL = Pattern.compile("[0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*");

    /**
     * The addresses of a name.
     *
     * @param label below the zone, in lower case; empty for the zone itself
     * @return empty if there is no such name
     */
    Optional<List<String>> addresses(String label) {
        return switch (label) {
            case "" -> Optional.of(of(node -> node.spec().master() && isReady(node)));
            case MASTERS -> Optional.of(of(node -> node.spec().master()));
            case "active" -> Optional.of(of(node -> active.equals(Optional.of(node.id()))));
            default ->
                Stream.of(of(node -> is(node, label)), floatingAddress(label), of(servingNodes(label)))
                        .filter(found -> !found.isEmpty())
                        .findFirst();
        };
    }

    private static boolean is(Resource<?, ?> resource, String label) {
        return resource.name().toLowerCase(Locale.ROOT).equals(label);
    }

    private Stream<ServiceNames.NamedService> services(String label) {
        String zone = resources
                .ownCluster()
                .flatMap(own -> own.spec().stableAddress().dnsZone())
                .map(DnsZone::name)
                .orElse("");
        return products.stream()
                .flatMap(product -> product.below(zone, resources).stream())
                .filter(service -> service.label().equals(label));
    }

    private List<String> floatingAddress(String label) {
        return services(label)
                .flatMap(service -> service.floatingAddress().stream())
                .toList();
    }

    private Predicate<Resource<NodeSpec, NodeStatus>> servingNodes(String label) {
        Set<String> nodes =
                services(label).flatMap(service -> service.nodes().stream()).collect(Collectors.toSet());
        return node -> nodes.contains(node.id()) && isReady(node);
    }

    private List<String> of(Predicate<Resource<NodeSpec, NodeStatus>> chosen) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(chosen)
                .flatMap(node -> address(node.spec()).stream())
                .distinct()
                .limit(MOST)
                .toList();
    }

    private static boolean isReady(Resource<NodeSpec, NodeStatus> node) {
        return node.status().filter(NodeStatus::takesTraffic).isPresent();
    }

    /** Returns the node's public IP address, or else the address of a network link. Host names cannot be served. */
    private static Optional<String> address(NodeSpec node) {
        return Stream.concat(
                        Stream.of(node.publicAddress(), node.address()),
                        node.links().stream().map(NodeLink::address))
                .filter(host -> LITERAL.matcher(host).matches())
                .findFirst();
    }
}
