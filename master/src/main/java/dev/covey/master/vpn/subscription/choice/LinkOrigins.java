package dev.covey.master.vpn.subscription.choice;

import dev.covey.master.vpn.subscription.profile.InboundEndpoint;
import dev.covey.model.HostLiterals;
import dev.covey.model.HostPort;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.StableAddress;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The origins (scheme, host and port) at which the cluster answers subscription links.
 *
 * @param primary the one that new links name
 * @param stable whether that is the cluster's stable address
 * @param masters those of the masters that are not lost
 * @param workers those of the workers, by public address
 */
public record LinkOrigins(String primary, boolean stable, List<String> masters, Map<String, String> workers) {

    private static final int HTTPS = 443;
    private static final int MAX_ALTERNATIVES = 4;

    /** Copies the collections. */
    public LinkOrigins {
        masters = List.copyOf(masters);
        workers = Map.copyOf(workers);
    }

    /** Reads the origins for the master {@code self}, or for another master if that one is gone. */
    static LinkOrigins of(Resources resources, String self) {
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(Type.NODE);
        List<NodeSpec> masters = nodes.stream()
                .filter(node -> node.spec().master() && !isLost(node))
                .map(Resource::spec)
                .toList();
        Map<String, String> workers = new HashMap<>();
        nodes.stream()
                .map(Resource::spec)
                .filter(NodeSpec::worker)
                .forEach(node -> workers.putIfAbsent(node.publicAddress(), origin(node)));
        Optional<NodeSpec> own = resources
                .get(Type.NODE, self)
                .map(Resource::spec)
                .or(() -> masters.stream().findFirst());
        StableAddress address = resources
                .ownCluster()
                .map(cluster -> cluster.spec().stableAddress())
                .orElse(StableAddress.NONE);
        Optional<String> stable = own.flatMap(master -> stableOrigin(address, master));
        return new LinkOrigins(
                stable.or(() -> own.map(LinkOrigins::origin)).orElse(""),
                stable.isPresent(),
                masters.stream().map(LinkOrigins::origin).toList(),
                workers);
    }

    /**
     * Returns other origins for one user, masters first.
     *
     * @param knownHosts the servers in the user's profile; no other worker is revealed
     */
    public List<String> alternatives(List<String> knownHosts) {
        Stream<String> known = knownHosts.stream().flatMap(host -> Stream.ofNullable(workers.get(host)));
        return Stream.concat(masters.stream(), known)
                .filter(origin -> !origin.equals(primary))
                .distinct()
                .limit(MAX_ALTERNATIVES)
                .toList();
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
                .filter(status -> status.state() == NodeStatus.State.LOST)
                .isPresent();
    }

    private static String origin(NodeSpec node) {
        return origin(node.publicAddress(), node.ports().https());
    }

    private static String origin(String host, int port) {
        return "https://" + InboundEndpoint.inUrl(host) + (port == HTTPS ? "" : ":" + port);
    }
}
