package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells clients the addresses of this cluster's masters, so that clients still find the masters after a change.
 * Thread-safe.
 */
public record DiscoveryEndpoints(
        CommandExecutor executor, RequestAuthenticator authenticator, Supplier<TrustBundle> authorities) {

    /** The path of the cluster's {@link ClusterAddresses}. */
    static final String PATH = ApiEndpoint.SELF + "/discovery";

    private static final String TAG = "clusters";

    /**
     * Asks where the masters are, without revealing the credential to the node that is asked.
     *
     * @param credentialHash The SHA-256 of a valid API token or session cookie, in hex.
     */
    public record LocateMastersRequest(String credentialHash) {}

    /**
     * Where the masters are.
     *
     * @param masters Their HTTPS addresses, the active master's first.
     */
    public record MasterLocationsView(List<HostPort> masters) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                TAG,
                                "Returns the addresses and CAs with which a client finds this" + " cluster again.",
                                ClusterAddresses.class),
                        this::show),
                ApiEndpoint.queries(
                        ClusterAddresses.LOCATE_PATH,
                        AccessLevel.PUBLIC,
                        EndpointDoc.takes(
                                TAG,
                                "Returns the masters' addresses to the holder of a credential."
                                        + " Workers and witnesses answer this too.",
                                LocateMastersRequest.class,
                                MasterLocationsView.class),
                        this::locate));
    }

    /** Lists the oldest nodes first, so that the answer changes rarely. */
    private ApiResponse show(ApiCall call) {
        ReadResult result = executor.reading(call);
        List<NodeSpec> nodes = result.resources().list(CoreKinds.NODE).stream()
                .sorted(Comparator.comparing(node -> node.meta().createdAt()))
                .map(Resource::spec)
                .toList();
        StableAddress stable = result.resources().needOwnCluster().spec().stableAddress();
        List<NodeSpec> masters = nodes.stream().filter(NodeSpec::master).toList();
        Stream<HostPort> stableAddresses = masters.stream()
                .flatMap(master -> stable.endpoints(master.ports().https()).stream());
        return result.mark(ApiResponse.json(new ClusterAddresses(
                bounded(Stream.concat(addresses(masters.stream()), stableAddresses)),
                bounded(addresses(nodes.stream().filter(node -> !node.master()))),
                authorities.get().pem())));
    }

    private ApiResponse locate(ApiCall call) {
        Resources resources = executor.reader().local();
        String hash = call.body(LocateMastersRequest.class).credentialHash();
        if (!authenticator.isCredentialHash(hash, resources)) {
            throw new ProblemException(
                    new Problem.Unauthenticated("This is not the hash of a valid token or session."));
        }
        String active = executor.live().quorum().view().leader().orElse("");
        Stream<NodeSpec> masters = resources.list(CoreKinds.NODE).stream()
                .sorted(Comparator.comparing(node -> !node.id().equals(active)))
                .map(Resource::spec)
                .filter(NodeSpec::master);
        return ApiResponse.json(new MasterLocationsView(bounded(addresses(masters))));
    }

    private static Stream<HostPort> addresses(Stream<NodeSpec> nodes) {
        return nodes.flatMap(node -> node.hosts().stream()
                .map(host -> new HostPort(host, node.ports().https())));
    }

    private static List<HostPort> bounded(Stream<HostPort> addresses) {
        return addresses.distinct().limit(ClusterAddresses.MAX_ADDRESSES).toList();
    }
}
