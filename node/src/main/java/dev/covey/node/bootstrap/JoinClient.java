package dev.covey.node.bootstrap;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.pki.join.AccessTicket;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The HTTPS client for the masters that a join string names. Each connection verifies that the server belongs to the
 * cluster that issued the join string before anything is sent. Safe from any thread.
 */
final class JoinClient {

    private static final int LARGEST_REPLY = 1 << 20;
    private static final int MAX_HANDSHAKES = 3;
    private static final int PROBE_MILLIS = 2000;

    private static final Duration MAX_CONNECT = Duration.ofSeconds(20);
    private static final Duration STAGGER = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final JoinString string;
    private final InstantSource clock;
    private final Set<HostPort> answered = ConcurrentHashMap.newKeySet();
    private volatile boolean interrupted;

    JoinClient(JoinString string, InstantSource clock) {
        this.string = string;
        this.clock = clock;
    }

    /**
     * Returns the first master of the cluster that answers, or adds the reasons to {@code faults}. Attempts overlap,
     * because some of a master's addresses may not respond to this machine.
     */
    Optional<HostPort> reachable(List<String> faults, TaskRunner tasks) {
        CompletableFuture<Optional<HostPort>> first = new CompletableFuture<>();
        Map<HostPort, String> failed = new ConcurrentHashMap<>();
        List<HostPort> masters = string.masters().stream().distinct().toList();
        for (HostPort master : masters) {
            Runnable attempt = () -> {
                Optional<String> fault = first.isDone() ? Optional.empty() : fault(master, MAX_CONNECT);
                fault.ifPresent(why -> failed.put(master, why));
                if (fault.isEmpty() || failed.size() == masters.size()) {
                    first.complete(Optional.of(master).filter(_ -> fault.isEmpty()));
                }
            };
            tasks.after(STAGGER.multipliedBy(masters.indexOf(master)), attempt);
        }
        tasks.after(MAX_CONNECT.multipliedBy(3), () -> first.complete(Optional.empty()));
        Optional<HostPort> found = first.join();
        if (found.isPresent()) {
            return found;
        }
        List<String> why = masters.stream()
                .map(master -> master + ": " + failed.getOrDefault(master, "no answer"))
                .toList();
        faults.add("No master of the join string answers. %s. Check that Covey runs and open the port"
                        .formatted(String.join("; ", why))
                + " there, or create a new join string."
                + (masters.stream().map(HostPort::host).allMatch(HostLiterals::isPrivate)
                        ? " It names only private addresses: if the masters are behind NAT,"
                                + " first run 'covey node update NODE --public-address HOST'"
                                + " for each."
                        : ""));
        return Optional.empty();
    }

    /**
     * Returns whether a master has died or restarts: one has left a request unanswered, one that has answered refuses
     * connections now, or none accepts any although the machine of one is up.
     */
    boolean hasLostMaster() {
        return interrupted
                || isRefused(string.masters())
                || answered.stream().anyMatch(each -> isRefused(List.of(each)));
    }

    private static boolean isRefused(List<HostPort> masters) {
        boolean refused = false;
        for (HostPort master : masters) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(master.host(), master.port()), PROBE_MILLIS);
                return false;
            } catch (IOException e) {
                refused |= e instanceof ConnectException;
            }
        }
        return refused;
    }

    /** Returns why no master of this cluster responds at an open port; empty if one does. */
    Optional<String> fault(HostPort master) {
        return fault(master, LONGEST);
    }

    private Optional<String> fault(HostPort master, Duration longest) {
        for (int attempt = 1; ; attempt++) {
            try {
                var _ = exchange(NodeHttpsClient.request(master, "/healthz"), longest);
                answered.add(master);
                return Optional.empty();
            } catch (IOException e) {
                if (attempt == MAX_HANDSHAKES || !wasDropped(e)) {
                    return Optional.of(NodeHttpsClient.reason(e));
                }
            }
        }
    }

    /** A master drops a handshake that takes too long, even if it is the slow side itself. */
    private static boolean wasDropped(IOException e) {
        return TlsContexts.problem(e).isEmpty()
                && !(e instanceof ConnectException
                        || e instanceof HttpTimeoutException
                        || e instanceof UnknownHostException);
    }

    /** Sends a request that contains the join secret; throws a problem on any failure. */
    JsonNode send(HostPort master, String path, JsonNode body) {
        try {
            return ask(master, path, body);
        } catch (IOException e) {
            interrupted = true;
            throw new ProblemException(new Problem.Failed(
                    "join_failed", "No response from %s: %s. Try again.".formatted(master, NodeHttpsClient.reason(e))));
        }
    }

    /** Sends a request. An {@code IOException} means that the outcome is unknown. */
    JsonNode ask(HostPort master, String path, JsonNode body) throws IOException {
        String target = path
                + AccessTicket.query(AccessTicket.forJoining(string.secret().hash()));
        HttpResponse<byte[]> answer = exchange(NodeHttpsClient.post(master, target, Json.bytes(body)), LONGEST);
        if (answer.body().length == 0) {
            // A master with a restricted console explains nothing to a machine whose ticket it does not know.
            throw answer.statusCode() == 404 ? JoinAttempt.unknown() : refused(answer.statusCode(), Json.object());
        }
        JsonNode reply = Json.readTree(answer.body());
        if (answer.statusCode() >= 400) {
            throw refused(answer.statusCode(), reply);
        }
        return reply;
    }

    private static ProblemException refused(int status, JsonNode problem) {
        String code = problem.path("code").asString("refused");
        String detail = problem.path("detail").asString("The master refused without a reason.");
        return new ProblemException(
                switch (status) {
                    case 401, 403 -> new Problem.Forbidden(code, detail);
                    case 409, 412, 423 -> new Problem.Conflict(code, detail);
                    case 503 -> new Problem.Unavailable(detail, Duration.ofSeconds(5));
                    case 504 -> new Problem.Unknown(problem.path("requestId").asString(""));
                    case 400 -> new Problem.Malformed(code, detail);
                    default -> new Problem.Failed(code, detail);
                });
    }

    private HttpResponse<byte[]> exchange(HttpRequest.Builder request, Duration longest) throws IOException {
        var trust = new PinnedTrustManager(string.authorityDigest(), clock);
        try (var client = new NodeHttpsClient(
                TlsContexts.context(null, trust), ServerNames.ofCluster(string.authorityDigest()), longest, null)) {
            return client.send(
                    request.version(HttpClient.Version.HTTP_2), NodeHttpsClient.atMost(LARGEST_REPLY), longest);
        }
    }
}
