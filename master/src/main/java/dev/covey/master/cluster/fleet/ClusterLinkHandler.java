package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.FieldChecks;
import dev.covey.model.HostPort;
import dev.covey.model.NodePorts;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Links an existing cluster ({@code POST /v1/clusters} with {@code link}) after checking that it responds. */
public final class ClusterLinkHandler {

    private static final int MAX_ADDRESSES = 8;

    private final CommandExecutor executor;
    private final RemoteClient client;
    private final LinkedClusterCache cache;
    private final StoreSealer seals;
    private final IdGenerator ids;

    /** Creates the handler. */
    public ClusterLinkHandler(
            CommandExecutor executor,
            RemoteClient client,
            LinkedClusterCache cache,
            StoreSealer seals,
            IdGenerator ids) {
        this.executor = executor;
        this.client = client;
        this.cache = cache;
        this.seals = seals;
        this.ids = ids;
    }

    public ApiResponse link(ApiCall call) {
        var body = call.body(LinkClusterRequest.class);
        String name = body.name().orElse("");
        var link = body.link().orElseThrow(ClusterLinkHandler::missing);
        RemoteClusterAccess access = contact(link);
        if (!name.isEmpty()) {
            FieldChecks.name("name", name);
        }
        LinkedClusterSnapshot snapshot = client.fetchStatus(access);
        ApiResponse response = executor.accept(
                call,
                new LinkCluster(
                        ids.id(),
                        snapshot.cluster(),
                        name.isEmpty() ? snapshot.name() : name,
                        new RemoteClusterAccess(
                                access.addresses(), access.caDigest(), access.token(), client.discover(access)),
                        seals));
        cache.seen(snapshot.cluster(), snapshot);
        return response;
    }

    private static RemoteClusterAccess contact(RemoteAccessRequest link) {
        List<String> addresses = new ArrayList<>(List.of(link.address()));
        addresses.addAll(link.otherAddresses().orElse(List.of()));
        FieldChecks.maxCount("link.otherAddresses", addresses.size() - 1, MAX_ADDRESSES - 1);
        String digest = link.caDigest().toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "");
        FieldChecks.that(
                digest.matches("[0-9a-f]{64}"),
                "link.caDigest",
                "sha256: and 64 hexadecimal digits, as 'covey cluster show' prints it there",
                digest);
        String token = link.token();
        if (!BearerTokens.isApi(token)) {
            throw new ProblemException(new Problem.Invalid(
                    "link.token", "must be an API token, as 'covey token create' prints it there."));
        }
        return new RemoteClusterAccess(
                addresses.stream().map(ClusterLinkHandler::endpoint).toList(), digest, token);
    }

    private static HostPort endpoint(String address) {
        String plain = address.replaceFirst("^https://", "").replaceFirst("/$", "");
        return HostPort.parse(
                "link.address", plain, NodePorts.at(NodePorts.DEFAULT_BASE).https());
    }

    private static ProblemException missing() {
        return new ProblemException(new Problem.Invalid("link", "is required, or a server for a new cluster."));
    }

    /**
     * The request to link the cluster.
     *
     * @param name Its name here. Default: its own.
     * @param link How to reach an existing cluster.
     */
    public record LinkClusterRequest(Optional<String> name, Optional<RemoteAccessRequest> link) {}

    /**
     * The remote access in a request.
     *
     * @param address HOST[:PORT] of one of its masters.
     * @param otherAddresses Up to seven more addresses.
     * @param caDigest The SHA-256 of its CA, as 'covey cluster show' prints it there.
     * @param token An API token of that cluster.
     */
    record RemoteAccessRequest(String address, Optional<List<String>> otherAddresses, String caDigest, String token) {
        @Override
        public String toString() {
            return "RemoteAccessRequest[redacted]";
        }
    }
}
