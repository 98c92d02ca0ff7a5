package dev.covey.master.platform.forwarding;

import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.SessionCookies;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.runtime.store.StoreLeadership;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a standby's API requests to the active master over HTTPS, with this master's client certificate.
 * Thread-safe.
 */
public final class HttpsMasterForwarder implements ActiveMasterForwarder {

    private static final Logger LOG = LoggerFactory.getLogger(HttpsMasterForwarder.class);

    /** Includes the TLS handshake. A new active master ends the wait earlier. */
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private static final Duration FIRST_BYTE = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(50);

    /** Grace period: after an orderly handover the old master still answers pending requests. */
    private static final int POLLS_AFTER_REPLACEMENT = 25;

    private static final int CHUNK = 16 * 1024;

    private static final List<String> PASSED_ON = List.of(
            "Accept",
            "Content-Type",
            "Cookie",
            SessionCookies.CSRF_HEADER,
            "If-Match",
            "Last-Event-ID",
            "Covey-Least-Revision",
            "Covey-Allow-Stale");

    private static final List<String> HANDED_BACK = List.of(
            "Content-Type",
            "Connection",
            "ETag",
            "Location",
            "Retry-After",
            "Set-Cookie",
            "WWW-Authenticate",
            "Request-Id",
            "Covey-Revision",
            "Covey-Stale-Seconds");

    private final StoreReader reader;
    private final StoreLeadership leadership;
    private final Predicate<String> stalled;
    private final String self;
    private final AddressSelector selector;
    private final Supplier<NodeHttpsClient> newClient;
    private volatile NodeHttpsClient client;

    /** Selects the network link on which to connect to a master that has several. */
    @FunctionalInterface
    public interface AddressSelector {
        /** Returns where to connect to a master whose API has this address. */
        HostPort to(String master, HostPort own);
    }

    /**
     * Creates a forwarder.
     *
     * @param stalled whether a master, by node id, can answer no pending request, so that it gets no grace period
     * @param self this master's node id
     * @param selector selects the network links to other masters
     * @param clients creates a client with this master's certificate and a connect timeout
     */
    public HttpsMasterForwarder(
            StoreReader reader,
            StoreLeadership leadership,
            Predicate<String> stalled,
            String self,
            AddressSelector selector,
            Function<Duration, NodeHttpsClient> clients) {
        this.reader = reader;
        this.leadership = leadership;
        this.stalled = stalled;
        this.self = self;
        this.selector = selector;
        this.newClient = () -> clients.apply(CONNECT);
        this.client = newClient.get();
    }

    @Override
    public Optional<ApiResponse> forward(ApiCall call) {
        Optional<HostPort> active = active();
        if (active.isEmpty()) {
            LOG.debug("no active master is known: {}", leadership.leadershipState());
            return Optional.empty();
        }
        try {
            HttpRequest.Builder request = request(call, active.get());
            ApiResponse response = send(request);
            if (isProblem(response, 403, ForwardedHeaders.NOT_A_MASTER)) {
                // Pooled connections still present the key that this node had before a rotation.
                client = newClient.get();
                response = send(request);
            }
            // This master can learn of an election before its winner is ready.
            return isProblem(response, 409, ForwardedHeaders.NOT_ACTIVE) ? Optional.empty() : Optional.of(response);
        } catch (IOException e) {
            LOG.debug("the active master at {} did not answer: {}", active.get(), e.toString());
            return NodeHttpsClient.wasNotSent(e) ? Optional.empty() : lost(call);
        }
    }

    /** Gives up on a master that was replaced meanwhile: it may be frozen or cut off. */
    private ApiResponse send(HttpRequest.Builder request) throws IOException {
        Optional<String> asked = leadership.leadershipState().leader();
        var response = client.start(request, HttpResponse.BodyHandlers.ofInputStream());
        try {
            for (int late = 0; late < POLLS_AFTER_REPLACEMENT; ) {
                Optional<HttpResponse<InputStream>> head = NodeHttpsClient.await(response, POLL);
                if (head.isPresent()) {
                    return answer(head.get());
                }
                Optional<String> active = leadership.leadershipState().leader();
                if (active.isPresent() && !active.equals(asked)) {
                    late += asked.filter(stalled).isPresent() ? POLLS_AFTER_REPLACEMENT : 1;
                }
            }
            throw new IOException("another master has become active");
        } finally {
            if (!response.isDone()) {
                response.cancel(true);
            }
        }
    }

    private static boolean isProblem(ApiResponse response, int status, String code) {
        return response.status() == status
                && response.content() instanceof ApiResponse.Content.Bytes(byte[] problem)
                && Json.readTree(problem).path("code").asString("").equals(code);
    }

    /** A read that was lost is as if it had not been sent; a write may have been done. */
    private static Optional<ApiResponse> lost(ApiCall call) {
        if (call.request().method().safe()) {
            return Optional.empty();
        }
        throw new ProblemException(new Problem.Unknown(call.requestId()));
    }

    private Optional<HostPort> active() {
        return leadership
                .leadershipState()
                .leader()
                .filter(leader -> !leader.equals(self))
                .flatMap(leader -> reader.local().get(CoreKinds.NODE, leader))
                .map(node -> selector.to(node.id(), address(node.spec())));
    }

    private static HostPort address(NodeSpec node) {
        return new HostPort(node.address(), node.ports().https());
    }

    private static HttpRequest.Builder request(ApiCall call, HostPort to) throws UnknownHostException {
        String query = call.request().target().rawQuery();
        String path = call.request().target().path() + (query.isEmpty() ? "" : "?" + query);
        HttpRequest.Builder request = NodeHttpsClient.request(to, path)
                .timeout(FIRST_BYTE)
                .method(
                        call.request().method().name(),
                        HttpRequest.BodyPublishers.ofByteArray(call.request().body()));
        for (String name : PASSED_ON) {
            call.request().header(name).ifPresent(value -> request.header(name, value));
        }
        request.header(ApiCall.REQUEST_ID, call.requestId());
        request.header(ForwardedHeaders.PEER, call.request().peer().client().getHostAddress());
        request.header(
                ForwardedHeaders.CONNECTION_AGE,
                Long.toString(call.request().peer().connectionAge().get().toMillis()));
        call.authenticatedCaller()
                .ifPresent(caller -> request.header(ForwardedHeaders.ACTOR, ForwardedHeaders.header(caller.actor())));
        return request;
    }

    private static ApiResponse answer(HttpResponse<InputStream> answer) throws IOException {
        Optional<String> type = answer.headers().firstValue("Content-Type");
        ApiResponse response = type.filter(t -> t.startsWith(SseWriter.TYPE)).isPresent()
                ? ApiResponse.stream(SseWriter.TYPE, out -> copy(answer.body(), out))
                : ApiResponse.of(answer.statusCode(), type.orElse(""), readBody(answer.body()));
        for (String name : HANDED_BACK) {
            Optional<String> value = answer.headers().firstValue(name);
            response = value.isPresent() ? response.with(name, value.get()) : response;
        }
        return response;
    }

    private static byte[] readBody(InputStream in) throws IOException {
        try (in) {
            return in.readAllBytes();
        }
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        try (in) {
            byte[] chunk = new byte[CHUNK];
            for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
                out.write(chunk, 0, n);
                out.flush();
            }
        }
    }
}
