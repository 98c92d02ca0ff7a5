package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundRetries;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.AbstractAcmeProvider;
import org.shredzone.acme4j.provider.AcmeProvider;

/**
 * Puts the library's requests under {@link OutboundRetries}. No request takes effect twice, because the server accepts
 * each nonce once, and the library handles that refusal.
 */
final class RetryingProvider extends AbstractAcmeProvider {

    /** Knows short names such as {@code acme://letsencrypt.org}. */
    private final AcmeProvider original;

    RetryingProvider(AcmeProvider original) {
        this.original = original;
    }

    @Override
    public boolean accepts(URI server) {
        return original.accepts(server);
    }

    @Override
    public URL resolve(URI server) {
        return original.resolve(server);
    }

    @Override
    public HttpClient createHttpClient(NetworkSettings settings) {
        return original.createHttpClient(settings);
    }

    @Override
    public Connection connect(URI server, NetworkSettings settings, HttpClient client) {
        return new DefaultConnection(createHttpConnector(settings, client)) {
            @Override
            protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body)
                    throws IOException {
                var _ = OutboundRetries.send(() -> {
                    try {
                        super.sendRequest(session, url, body);
                    } catch (IOException e) {
                        throw OutboundException.of(e);
                    }
                    return new AcmeHead(Objects.requireNonNull(lastResponse));
                });
            }
        };
    }

    private record AcmeHead(HttpResponse<InputStream> response) implements OutboundRetries.ResponseHead {

        @Override
        public int status() {
            return response.statusCode();
        }

        @Override
        public Optional<String> header(String name) {
            return response.headers().firstValue(name);
        }

        @Override
        public void close() throws IOException {
            response.body().close();
        }
    }
}
