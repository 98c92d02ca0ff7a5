package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.LinkedClusterForwarder;
import dev.covey.master.platform.auth.OnBehalfHeaders;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.forwarding.EventStreamRelay;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.json.EnumNames;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Forwards requests to a linked cluster, using the token stored for that cluster. Each request is limited to the role
 * that the caller has in this cluster. Thread-safe.
 */
public final class HttpsLinkedClusterForwarder implements LinkedClusterForwarder {

    private static final int SEGMENTS_BEFORE = 5;

    private static final List<String> PASSED_ON =
            List.of("Accept", "Content-Type", "If-Match", "Last-Event-ID", "Covey-Least-Revision", "Covey-Allow-Stale");

    private static final List<String> HANDED_BACK =
            List.of("ETag", "Retry-After", "Request-Id", "Covey-Revision", "Covey-Stale-Seconds");

    /** Media types that a browser will not treat as a page of this console. */
    private static final Set<String> SHOWN =
            Set.of("", "application/json", "application/problem+json", "image/svg+xml", "text/plain");

    private final RemoteClient client;
    private final StoreSealer seals;
    private final EventStreamRelay relay;

    /** Creates a forwarder; event streams go through the relay. */
    public HttpsLinkedClusterForwarder(RemoteClient client, StoreSealer seals, EventStreamRelay relay) {
        this.client = client;
        this.seals = seals;
        this.relay = relay;
    }

    @Override
    public ApiResponse forward(ApiCall call, Resource<ClusterSpec, ClusterStatus> cluster) {
        RemoteResponse remoteResponse = client.ask(RemoteClusterAccess.of(cluster, seals), question(call));
        int status = remoteResponse.status();
        // The console would act on these as if they came from its own master.
        if (status == 401 || status == 421 || status / 100 == 3) {
            remoteResponse.close();
            throw unexpectedResponse(cluster, remoteResponse.status());
        }
        ApiResponse response = switch (remoteResponse.content()) {
            case RemoteResponse.Content.Events(InputStream events) ->
                ApiResponse.stream(SseWriter.TYPE, out -> relay.copy(events, out));
            case RemoteResponse.Content.Buffered(byte[] bytes) ->
                ApiResponse.of(remoteResponse.status(), type(remoteResponse, cluster), bytes);
        };
        for (String name : HANDED_BACK) {
            var value = remoteResponse.header().apply(name);
            response = value.isPresent() ? response.with(name, value.get()) : response;
        }
        return located(response, remoteResponse, call);
    }

    private static RemoteRequest question(ApiCall call) {
        Map<String, String> headers = new HashMap<>();
        for (String name : PASSED_ON) {
            call.request().header(name).ifPresent(value -> headers.put(name, value));
        }
        headers.put(OnBehalfHeaders.ROLE, EnumNames.of(call.caller().actor().permission()));
        headers.put(OnBehalfHeaders.SCOPE, call.caller().actor().scope().header());
        headers.put(
                OnBehalfHeaders.WHO,
                OnBehalfHeaders.header(call.caller().actor().name()));
        String query = call.request().target().rawQuery();
        return new RemoteRequest(
                call.request().method().name(),
                ApiEndpoint.SELF + below(call) + (query.isEmpty() ? "" : "?" + query),
                headers,
                call.request().body(),
                call.requestId());
    }

    /** Returns the raw path after the cluster prefix. */
    private static String below(ApiCall call) {
        String[] parts = call.request().target().path().split("/", SEGMENTS_BEFORE + 1);
        return parts.length > SEGMENTS_BEFORE ? "/" + parts[SEGMENTS_BEFORE] : "";
    }

    private static String type(RemoteResponse remoteResponse, Resource<?, ?> cluster) {
        String type = remoteResponse
                .header()
                .apply("Content-Type")
                .orElse("")
                .split(";", 2)[0]
                .strip()
                .toLowerCase(Locale.ROOT);
        if (!SHOWN.contains(type)) {
            throw unexpectedResponse(cluster, remoteResponse.status());
        }
        return type;
    }

    private static ApiResponse located(ApiResponse response, RemoteResponse remoteResponse, ApiCall call) {
        String before = String.join(
                "/",
                List.of(call.request().target().path().split("/", SEGMENTS_BEFORE + 1))
                        .subList(0, SEGMENTS_BEFORE));
        return remoteResponse
                .header()
                .apply("Location")
                .filter(path -> path.startsWith(ApiEndpoint.SELF + "/"))
                .map(path -> path.substring(ApiEndpoint.SELF.length()))
                .filter(path -> path.matches("[A-Za-z0-9/_.:%-]{1,300}"))
                .map(path -> response.with("Location", before + path))
                .orElse(response);
    }

    /** Wraps an unexpected response. Forwarding a 401 would log the user out of this console. */
    private static ProblemException unexpectedResponse(Resource<?, ?> cluster, int status) {
        String why = status == 401
                ? "it no longer accepts the token. Create a new token there, then unlink"
                        + " the cluster here and link it again."
                : "it returned HTTP status " + status + " with unexpected content.";
        return new ProblemException(
                new Problem.Failed("link_refused", "Cannot use cluster '%s': %s".formatted(cluster.name(), why)));
    }
}
