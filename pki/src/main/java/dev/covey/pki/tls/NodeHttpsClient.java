package dev.covey.pki.tls;

import dev.covey.model.Problem;
import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Calls the HTTPS port of other nodes, and asks them to present the certificate from the cluster's CA. It pools
 * connections, follows no redirect, and uses HTTP/1.1 unless a request names another version. Callers choose whom to
 * trust and how long to wait. An interrupted wait throws {@link InterruptedIOException} and keeps the thread's
 * interrupt flag set. Safe from any thread.
 */
public final class NodeHttpsClient implements AutoCloseable {

    private final HttpClient http;

    /**
     * Creates a client.
     *
     * @param serverName the cluster's, from {@link ServerNames}
     * @param connectTimeout includes the TLS handshake
     * @param executor null for threads of the client's own
     */
    public NodeHttpsClient(SSLContext tls, String serverName, Duration connectTimeout, @Nullable Executor executor) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .sslContext(tls)
                .sslParameters(TlsContexts.client(serverName))
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout);
        this.http = (executor == null ? builder : builder.executor(executor)).build();
    }

    /** Begins a request to the node's IP address, because a host name would override the cluster's SNI name. */
    public static HttpRequest.Builder request(HostPort node, String path) throws UnknownHostException {
        String address = InetAddress.getByName(node.host()).getHostAddress();
        return HttpRequest.newBuilder(URI.create("https://" + new HostPort(address, node.port()) + path));
    }

    /** Begins a request that posts JSON. */
    public static HttpRequest.Builder post(HostPort node, String path, byte[] json) throws UnknownHostException {
        return request(node, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(json));
    }

    /** Buffers a response's body, and fails if it is larger. */
    public static BodyHandler<byte[]> atMost(long bytes) {
        return BodyHandlers.limiting(BodyHandlers.ofByteArray(), bytes);
    }

    /** Sends a request without waiting. */
    public <T> CompletableFuture<HttpResponse<T>> start(HttpRequest.Builder request, BodyHandler<T> body) {
        return http.sendAsync(request.build(), body);
    }

    /** Sends a request and aborts it after the timeout, which unlike the request's own also covers a buffered body. */
    public <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body, Duration timeout)
            throws IOException {
        CompletableFuture<HttpResponse<T>> response = start(request, body);
        try {
            return await(response, timeout).orElseThrow(() -> new HttpTimeoutException("no answer"));
        } finally {
            response.cancel(true);
        }
    }

    /** Waits for a response; empty if it is late, in which case the request goes on. */
    public static <T> Optional<T> await(Future<T> response, Duration timeout) throws IOException {
        try {
            return Optional.of(response.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Returns whether the node cannot have received the request. After any other failure the outcome is unknown. */
    public static boolean wasNotSent(IOException failure) {
        return failure instanceof UnknownHostException
                || failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException;
    }

    /** Describes a failure for users. */
    public static String reason(Throwable failure) {
        return TlsContexts.problem(failure).map(Problem::message).orElseGet(() -> switch (failure) {
            case UnknownHostException _ -> "its name does not resolve";
            case HttpTimeoutException _ -> "no answer";
            default -> Objects.requireNonNullElse(failure.getMessage(), "no connection");
        });
    }

    /** Closes the connections once their requests have ended. */
    public void drain() {
        http.shutdown();
    }

    /** Aborts all requests and closes the connections. */
    @Override
    public void close() {
        http.shutdownNow();
    }
}
