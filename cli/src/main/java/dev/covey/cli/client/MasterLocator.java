package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.token.BearerTokens;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import tools.jackson.databind.JsonNode;

/**
 * Finds a cluster's masters when the usual server is gone or has become a worker. The locator sends the nodes only the
 * token's hash. It needs the cluster's CA, because a node's answer is only a hint that must be verified. Blocks.
 *
 * @param known base URLs of the cluster's nodes
 * @param onMoved receives the master that was found
 */
public record MasterLocator(List<String> known, Consumer<ApiTarget> onMoved) {

    /** Asks only the target itself, and remembers nothing. */
    public static final MasterLocator NONE = new MasterLocator(List.of(), _ -> {});

    private static final int TIMEOUT_MILLIS = 5000;
    private static final int LARGEST = 64 << 10;

    /** Returns a master that accepts connections, after the target has failed. */
    Optional<ApiTarget> locate(ApiTarget target, IOException failure) {
        if (target.caFile().isEmpty() || target.socket().isPresent() || !BearerTokens.isApi(target.token())) {
            return Optional.empty();
        }
        Stream<String> formerMaster =
                Stream.of(target.server()).filter(_ -> failure instanceof SSLPeerUnverifiedException);
        Optional<ApiTarget> found = Stream.concat(
                        formerMaster, known.stream().filter(url -> !url.equals(target.server())))
                .flatMap(url -> ask(target.at(url)).stream())
                .distinct()
                .map(target::at)
                .filter(MasterLocator::isMaster)
                .findFirst();
        found.ifPresent(onMoved);
        return found;
    }

    /** Returns the base URLs of a JSON array of addresses. */
    static List<String> urls(JsonNode addresses) {
        return addresses
                .valueStream()
                .limit(ClusterAddresses.MAX_ADDRESSES)
                .map(address -> "https://" + Json.read(address, HostPort.class))
                .toList();
    }

    private static List<String> ask(ApiTarget node) {
        var request = new HttpConnection.Request(
                "POST",
                ClusterAddresses.LOCATE_PATH,
                Map.of("Host", node.host() + ":" + node.port(), "Content-Type", "application/json"),
                Json.bytes(new Api.LocateMastersRequest()
                        .credentialHash(BearerTokens.hash(node.token()))
                        .object()));
        try (HttpConnection connection =
                new HttpConnection(TlsDialer.dialAnyNode(node.host(), node.port(), node.caFile(), TIMEOUT_MILLIS))) {
            return urls(Api.MasterLocations.of(
                            Json.readTree(connection.send(request).body().readNBytes(LARGEST)))
                    .mastersJson());
        } catch (IOException | ProblemException e) {
            return List.of();
        }
    }

    private static boolean isMaster(ApiTarget target) {
        try (var _ =
                new HttpConnection(TlsDialer.dial(target.host(), target.port(), target.caFile(), TIMEOUT_MILLIS))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
