package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.token.BearerTokens;
import dev.covey.pki.x509.TrustBundle;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.databind.JsonNode;

/**
 * The HTTPS client for linked clusters. It sends nothing until the server has presented a certificate from the linked
 * cluster's CA. It does not follow redirects. Blocks for a bounded time; safe from any thread.
 */
public final class RemoteClient {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration USUAL = Duration.ofSeconds(20);

    /** Retries once, as a pooled connection may be stale. The request id makes this safe. */
    private static final int ROUNDS = 2;

    private static final Duration LOCATE = Duration.ofSeconds(5);
    private static final int MAX_REASON = 200;

    private final InstantSource time;
    private final Executor threads;
    private final Duration longest;
    private final Map<RemoteTrust, NodeHttpsClient> clients = new ConcurrentHashMap<>();

    /** The address that answered last, by the addresses that a cluster was linked with. */
    private final Map<List<HostPort>, HostPort> preferred = new ConcurrentHashMap<>();

    /**
     * Creates a client.
     *
     * @param time used to check certificate validity
     * @param threads the HTTP client's executor
     */
    public RemoteClient(InstantSource time, Executor threads) {
        this(time, threads, USUAL);
    }

    /** Creates a client with a custom response timeout. */
    RemoteClient(InstantSource time, Executor threads, Duration longest) {
        this.time = time;
        this.threads = threads;
        this.longest = longest;
    }

    /** Tries the cluster's masters in turn and returns the first response. */
    public RemoteResponse ask(RemoteClusterAccess access, RemoteRequest request) {
        Stream<HostPort> last = Stream.ofNullable(preferred.get(access.addresses()));
        return ask(
                access,
                Stream.concat(last, access.masters().stream()).distinct().toList(),
                request);
    }

    private RemoteResponse ask(RemoteClusterAccess access, List<HostPort> addresses, RemoteRequest request) {
        List<String> why = new ArrayList<>();
        boolean sent = false;
        for (int round = 0; round == 0 || (sent && round < ROUNDS); round++) {
            why.clear();
            for (HostPort address : addresses) {
                try {
                    RemoteResponse response = send(access, address, request);
                    preferred.put(access.addresses(), address);
                    return sent ? afterLostAnswer(request, response) : response;
                } catch (IOException e) {
                    boolean reached = !(e instanceof OutboundException) && !NodeHttpsClient.wasNotSent(e);
                    if (reached && (e instanceof HttpTimeoutException || e instanceof InterruptedIOException)) {
                        throw silent(request, address);
                    }
                    sent |= reached;
                    why.add(address + ": " + reason(e, access));
                }
            }
        }
        throw sent && request.changes()
                ? new ProblemException(new Problem.Unknown(request.requestId()))
                : unavailable(String.join("; ", why));
    }

    /** A refusal of a repeated write says nothing about the attempt that lost its answer. */
    private static RemoteResponse afterLostAnswer(RemoteRequest request, RemoteResponse response) {
        if (request.changes() && response.status() >= 400) {
            throw new ProblemException(new Problem.Unknown(request.requestId()));
        }
        return response;
    }

    /** Fetches a linked cluster's status. */
    public LinkedClusterSnapshot fetchStatus(RemoteClusterAccess access) {
        return LinkedClusterSnapshot.of(
                ask(access, RemoteRequest.read(ApiEndpoint.SELF)).json(), time.instant());
    }

    /** Fetches the status from one master. If it answers, later requests go there first. */
    LinkedClusterSnapshot fetchStatus(RemoteClusterAccess access, HostPort master) {
        return LinkedClusterSnapshot.of(
                ask(access, List.of(master), RemoteRequest.read(ApiEndpoint.SELF))
                        .json(),
                time.instant());
    }

    /** Fetches a cluster's addresses and CAs; empty unless a master with a quorum gives them. */
    Optional<ClusterAddresses> discover(RemoteClusterAccess access) {
        try {
            RemoteResponse response = ask(access, RemoteRequest.read(DiscoveryEndpoints.PATH));
            ClusterAddresses found = Json.read(response.json(), ClusterAddresses.class);
            TrustBundle _ = TrustBundle.parse(found.authorities());
            return Optional.of(found)
                    .filter(_ -> response.header().apply("Covey-Stale-Seconds").isEmpty());
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /**
     * Asks all known nodes at once where the masters are. They get only the token's hash, and their answers are only
     * hints: a master must still present its certificate.
     */
    List<HostPort> locate(RemoteClusterAccess access) {
        List<FutureTask<List<HostPort>>> answers = access.nodes().stream()
                .map(node -> new FutureTask<>(() -> locate(access, node)))
                .toList();
        answers.forEach(threads::execute);
        return answers.stream()
                .flatMap(answer -> await(answer).stream())
                .distinct()
                .limit(ClusterAddresses.MAX_ADDRESSES)
                .toList();
    }

    private static List<HostPort> await(FutureTask<List<HostPort>> answer) {
        try {
            return NodeHttpsClient.await(answer, LOCATE).orElse(List.of());
        } catch (IOException e) {
            return List.of();
        }
    }

    private List<HostPort> locate(RemoteClusterAccess access, HostPort node) {
        byte[] body = Json.bytes(new DiscoveryEndpoints.LocateMastersRequest(BearerTokens.hash(access.token())));
        try {
            var request = NodeHttpsClient.post(resolve(access, node), ClusterAddresses.LOCATE_PATH, body);
            JsonNode answer =
                    send(trust(access).withAnyNode(true), request, LOCATE).json();
            return Json.read(answer, DiscoveryEndpoints.MasterLocationsView.class)
                    .masters();
        } catch (IOException | ProblemException e) {
            return List.of();
        }
    }

    /** Closes the connections to all clusters except these. */
    void keep(List<RemoteCluster> linked) {
        preferred
                .keySet()
                .retainAll(linked.stream().map(RemoteCluster::addresses).toList());
        List<RemoteTrust> needed = linked.stream()
                .map(remote -> RemoteTrust.of(remote.caDigest(), remote.discovered()))
                .toList();
        clients.forEach((trust, client) -> {
            if (!needed.contains(trust.withAnyNode(false)) && clients.remove(trust, client)) {
                client.drain();
            }
        });
    }

    private static RemoteTrust trust(RemoteClusterAccess access) {
        return RemoteTrust.of(access.caDigest(), access.discovered());
    }

    private RemoteResponse send(RemoteClusterAccess access, HostPort address, RemoteRequest request)
            throws IOException {
        return send(trust(access), request.request(resolve(access, address), access.token()), longest);
    }

    private RemoteResponse send(RemoteTrust trust, HttpRequest.Builder request, Duration timeout) throws IOException {
        HttpResponse<RemoteResponse.Content> answer =
                clients.computeIfAbsent(trust, this::client).send(request, RemoteResponse.handler(), timeout);
        return new RemoteResponse(answer.statusCode(), answer.headers()::firstValue, answer.body());
    }

    private NodeHttpsClient client(RemoteTrust trust) {
        return new NodeHttpsClient(
                TlsContexts.context(null, trust.manager(time)), trust.serverName(), CONNECT, threads);
    }

    /** A cluster cannot name an address of this machine unless an administrator linked it at one. */
    private static HostPort resolve(RemoteClusterAccess access, HostPort to) throws IOException {
        InetAddress address = OutboundPolicy.ADMINISTRATOR.resolve(to.host()).getFirst();
        if (address.isLoopbackAddress()
                && access.addresses().stream().noneMatch(given -> given.host().equals(to.host()))) {
            throw new ConnectException("the address is local to this machine");
        }
        return new HostPort(address.getHostAddress(), to.port());
    }

    private static String reason(IOException e, RemoteClusterAccess access) {
        if (TlsContexts.problem(e)
                .filter(p -> p.code().equals("authority_unknown"))
                .isPresent()) {
            return "its CA does not have the SHA-256 digest %s, so nothing was sent".formatted(access.caDigest());
        }
        boolean foreign = e instanceof SSLHandshakeException
                && e.getCause() instanceof CertificateException
                && TlsContexts.problem(e).isEmpty();
        return foreign
                ? "it is not a master of this cluster"
                : DisplayNames.prefix(NodeHttpsClient.reason(e), MAX_REASON);
    }

    private static ProblemException silent(RemoteRequest request, HostPort address) {
        return request.changes()
                ? new ProblemException(new Problem.Unknown(request.requestId()))
                : unavailable(address + ": the response timed out");
    }

    private static ProblemException unavailable(String why) {
        return new ProblemException(new Problem.Unavailable(
                "No master of the linked cluster answers. " + why + ".", Duration.ofSeconds(5)));
    }
}
