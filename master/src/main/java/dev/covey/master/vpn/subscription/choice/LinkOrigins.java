package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.SubscriptionUrl;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * The beginnings (scheme, host, port and path) of the subscription URLs that users may be given.
 *
 * @param primary the origin of new subscription URLs
 * @param stable whether the operator has published the primary origin, as a subscription URL or the cluster's stable
 *     address
 * @param alternatives the other published origins
 */
public record LinkOrigins(String primary, boolean stable, List<String> alternatives) {

    /** Copies the list. */
    public LinkOrigins {
        alternatives = List.copyOf(alternatives);
    }

    /** Reads the origins for the master {@code self}, or for another master if that one is gone. */
    static LinkOrigins of(Resources resources, String self) {
        List<String> published = resources.exposure().urls().stream()
                .map(SubscriptionUrl::toString)
                .distinct()
                .toList();
        if (!published.isEmpty()) {
            return new LinkOrigins(published.getFirst(), true, published.subList(1, published.size()));
        }
        Optional<NodeSpec> own = resources
                .get(CoreKinds.NODE, self)
                .or(() -> resources.list(CoreKinds.NODE).stream()
                        .filter(node -> node.spec().master() && !isLost(node))
                        .findFirst())
                .map(Resource::spec);
        StableAddress address = resources
                .ownCluster()
                .map(cluster -> cluster.spec().stableAddress())
                .orElse(StableAddress.NONE);
        Optional<String> stable = own.flatMap(master -> stableOrigin(address, master));
        return new LinkOrigins(stable.or(() -> own.map(LinkOrigins::origin)).orElse(""), stable.isPresent(), List.of());
    }

    /** An IP address never replaces a name, because public certificates are valid only for names. */
    private static Optional<String> stableOrigin(StableAddress address, NodeSpec master) {
        List<HostPort> all = address.endpoints(master.ports().https());
        return all.stream()
                .filter(hostPort -> !HostLiterals.isAddress(hostPort.host()))
                .findFirst()
                .or(() -> all.stream().findFirst().filter(_ -> HostLiterals.isAddress(master.publicAddress())))
                .map(hostPort -> origin(hostPort.host(), hostPort.port()));
    }

    private static boolean isLost(Resource<NodeSpec, NodeStatus> node) {
        return node.status()
                .filter(status -> status.state() == NodeStatus.State.LOST || status.stopsMachine())
                .isPresent();
    }

    private static String origin(NodeSpec node) {
        return origin(node.publicAddress(), node.ports().https());
    }

    private static String origin(String host, int port) {
        return new SubscriptionUrl(new HostPort(host, port), SubscriptionUrl.DEFAULT_PATH).toString();
    }
}
