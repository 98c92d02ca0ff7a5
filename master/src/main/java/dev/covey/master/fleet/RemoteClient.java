package dev.covey.master.fleet;

import dev.covey.model.HostPort;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/**
 * The HTTPS client for linked clusters. Nothing is sent before the server has shown a certificate
 * of the cluster's own authority; redirects are not followed. Blocks for a bounded time; safe from
 * any thread.
 */
public final class RemoteClient {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration USUAL = Duration.ofSeconds(20);

    /** Retries once, as a pooled connection may be stale. The request id makes this safe. */
    private static final int ROUNDS = 2;

    private static final int MAX_REASON = 200;

    private final InstantSource time;
    private final Executor threads;
    private final Duration longest;
    private final Map<String, HttpClient> byAuthority = new ConcurrentHashMap<>();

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
        List<String> why = new ArrayList<>();
        boolean sent = false;
        for (int round = 0; round == 0 || (sent && round < ROUNDS); round++) {
            why.clear();
            for (HostPort address : access.addresses()) {
                try {
                    return send(access, address, request);
                } catch (HttpConnectTimeoutException
                        | ConnectException
                        | SSLHandshakeException
                        | UnknownHostException e) {
                    why.add(address + ": " + reason(e, access));
                } catch (HttpTimeoutException e) {
                    throw silent(request, address);
                } catch (IOException e) {
                    sent = true;
                    why.add(address + ": " + reason(e, access));
                }
            }
        }
        throw sent && request.changes()
                ? new ProblemException(new Problem.Unknown(request.requestId()))
                : unavailable(String.join("; ", why));
    }

    /** Fetches a linked cluster's status. */
    public LinkedClusterSnapshot fetchStatus(RemoteClusterAccess access) {
        return LinkedClusterSnapshot.of(
                ask(access, RemoteRequest.read("/v1/clusters/self")).json(), time.instant());
    }

    /** Closes the clients for all CAs except these. */
    void keep(Set<String> authorities) {
        byAuthority
                .entrySet()
                .removeIf(
                        entry -> {
                            boolean gone = !authorities.contains(entry.getKey());
                            if (gone) {
                                entry.getValue().shutdown();
                            }
                            return gone;
                        });
    }

    private RemoteResponse send(RemoteClusterAccess access, HostPort address, RemoteRequest request)
            throws IOException {
        CompletableFuture<HttpResponse<RemoteResponse.Content>> coming =
                byAuthority
                        .computeIfAbsent(access.caDigest(), this::client)
                        .sendAsync(
                                request.request(uri(address, request.path()), access.token()),
                                RemoteResponse.handler());
        try {
            HttpResponse<RemoteResponse.Content> answer =
                    coming.get(longest.toNanos(), TimeUnit.NANOSECONDS);
            return new RemoteResponse(
                    answer.statusCode(), answer.headers()::firstValue, answer.body());
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no complete response in " + longest.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HttpTimeoutException("interrupted");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } finally {
            coming.cancel(true); // aborts an unfinished response
        }
    }

    private HttpClient client(String caDigest) {
        return HttpClient.newBuilder()
                .sslContext(TlsContexts.context(null, new PinnedTrustManager(caDigest, time)))
                .sslParameters(TlsContexts.clusterClient())
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT)
                .executor(threads)
                .build();
    }

    /** Uses the IP address, because a host name would override the cluster's SNI name. */
    private static URI uri(HostPort to, String path) throws UnknownHostException {
        String address = InetAddress.getByName(to.host()).getHostAddress();
        return URI.create("https://" + new HostPort(address, to.port()) + path);
    }

    private static String reason(IOException e, RemoteClusterAccess access) {
        if (TlsContexts.problem(e).filter(p -> p.code().equals("authority_unknown")).isPresent()) {
            return "its CA does not have the SHA-256 digest %s, so nothing was sent"
                    .formatted(access.caDigest());
        }
        String text =
                switch (e) {
                    case UnknownHostException _ -> "its name does not resolve";
                    case HttpConnectTimeoutException _ -> "the connection timed out";
                    case IOException _ when e.getMessage() != null -> e.getMessage();
                    default -> "no connection";
                };
        String whole = TlsContexts.problem(e).map(Problem::message).orElse(text);
        return whole.length() <= MAX_REASON ? whole : whole.substring(0, MAX_REASON);
    }

    private static ProblemException silent(RemoteRequest request, HostPort address) {
        return request.changes()
                ? new ProblemException(new Problem.Unknown(request.requestId()))
                : unavailable(address + ": the response timed out");
    }

    private static ProblemException unavailable(String why) {
        return new ProblemException(
                new Problem.Unavailable(
                        "Expected the linked cluster to answer, but it does not. " + why + ".",
                        Duration.ofSeconds(5)));
    }
}
