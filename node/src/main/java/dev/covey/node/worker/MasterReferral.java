package dev.covey.node.worker;

import dev.covey.master.cluster.fleet.DiscoveryEndpoints;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.master.vpn.subscription.relay.MasterChannel;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refers administrators to the masters when they send a request to a worker or a witness. A master must first recognize
 * the hash of the administrator's token or session. Every other client gets the usual 404. Thread-safe; blocks for a
 * bounded time.
 */
final class MasterReferral {

    private static final int MAX_CONCURRENT_LOOKUPS = 8;
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int MISDIRECTED = 421;

    private final MasterChannel channel;
    private final Semaphore lookups = new Semaphore(MAX_CONCURRENT_LOOKUPS);

    MasterReferral(MasterChannel channel) {
        this.channel = channel;
    }

    /** Returns the response for an administrator; empty for everybody else. */
    Optional<ApiResponse> answer(ApiRequest request) {
        if (request.method() == RequestMethod.POST && request.target().path().equals(ClusterAddresses.LOCATE_PATH)) {
            return hashInBody(request).flatMap(this::locate).map(ApiResponse::json);
        }
        return RequestAuthenticator.credentialHash(request)
                .flatMap(this::locate)
                .map(found -> refer(request, found.masters().getFirst()));
    }

    private static Optional<String> hashInBody(ApiRequest request) {
        try {
            return Optional.of(request.json().path("credentialHash").asString(""))
                    .filter(hash -> hash.matches("[0-9a-f]{64}"));
        } catch (ProblemException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private Optional<DiscoveryEndpoints.MasterLocationsView> locate(String hash) {
        if (!lookups.tryAcquire()) {
            return Optional.empty();
        }
        try {
            return channel.call(
                            ClusterAddresses.LOCATE_PATH,
                            new DiscoveryEndpoints.LocateMastersRequest(hash),
                            DiscoveryEndpoints.MasterLocationsView.class)
                    .filter(found -> !found.masters().isEmpty());
        } finally {
            lookups.release();
        }
    }

    /** Redirects pages only: clients drop their credentials when they follow to another host. */
    private static ApiResponse refer(ApiRequest request, HostPort master) {
        String origin = "https://" + master;
        RequestTarget target = request.target();
        if (request.method().safe() && !target.path().startsWith("/v1/")) {
            String query = target.rawQuery().isEmpty() ? "" : "?" + target.rawQuery();
            return ApiResponse.of(TEMPORARY_REDIRECT, "text/plain; charset=utf-8", new byte[0])
                    .with("Location", origin + target.path() + query);
        }
        ObjectNode problem = Json.tree(new ProblemResponses.ProblemView(
                "urn:covey:problem:master_moved",
                "Misdirected request",
                MISDIRECTED,
                "master_moved",
                "This node is not a master. Nothing was done. Use %s instead.".formatted(origin)));
        return ApiResponse.of(MISDIRECTED, "application/problem+json", Json.bytes(problem.put("master", origin)));
    }
}
