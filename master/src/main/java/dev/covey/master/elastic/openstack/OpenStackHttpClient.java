package dev.covey.master.elastic.openstack;

import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PemCodec;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The HTTP client for OpenStack, with limits on response size and time. Never follows a redirect, which could carry a
 * token to a stranger. Safe for use by many threads.
 */
final class OpenStackHttpClient {

    private static final Duration CONNECT = Duration.ofSeconds(5);

    private static final int MAX_CLIENTS = 16;

    /** Response size limit. A stack of a thousand resources takes about 1 MB. */
    private static final int LARGEST = 8 << 20;

    private final Duration longest;

    /** Clients by trusted CAs in PEM; the empty key uses the JDK's trust store. */
    private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();

    /**
     * Creates a client.
     *
     * @param longest timeout for a complete response
     */
    OpenStackHttpClient(Duration longest) {
        this.longest = longest;
    }

    /**
     * Sends a request once.
     *
     * @param who the service and its address, for error messages
     * @param authorities trusted CAs, as in {@link CloudCredentials}
     */
    OpenStackResponse send(String who, HttpRequest request, String authorities) {
        if (clients.size() > MAX_CLIENTS) {
            clients.clear(); // requests in flight are unaffected
        }
        CompletableFuture<HttpResponse<byte[]>> coming = clients.computeIfAbsent(
                        authorities, OpenStackHttpClient::client)
                .sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), LARGEST));
        try {
            HttpResponse<byte[]> answer = coming.get(longest.toNanos(), TimeUnit.NANOSECONDS);
            return new OpenStackResponse(who, answer.statusCode(), answer.headers(), answer.body());
        } catch (TimeoutException e) {
            throw OpenStackProblems.unreachable(
                    who, "the response timed out after %d s".formatted(longest.toSeconds()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw OpenStackProblems.unreachable(who, "this master is shutting down");
        } catch (ExecutionException e) {
            throw OpenStackProblems.unreachable(who, reason(e));
        } finally {
            coming.cancel(true); // aborts an unfinished response
        }
    }

    private static HttpClient client(String authorities) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT);
        if (!authorities.isEmpty()) {
            client.sslContext(TlsContexts.externalClient(PemCodec.certificates(authorities)));
        }
        return client.build();
    }

    private static String reason(ExecutionException e) {
        if (e.getCause() instanceof ConnectException) {
            return "the connection failed";
        }
        return e.getCause() instanceof IOException io && io.getMessage() != null
                ? OpenStackResponse.shortened(io.getMessage())
                : "the connection broke";
    }
}
