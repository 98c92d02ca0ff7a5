package dev.covey.master.platform.outbound;

import dev.covey.model.net.SpecialNetworks;
import dev.covey.runtime.task.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.RedirectException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.PathEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request to a server outside the cluster. Each request has its own connection. Its {@link OutboundPolicy}
 * checks the address of that connection and of each redirect. For one thread; blocks.
 */
public final class OutboundRequest {

    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(10);
    private static final int MAX_REDIRECTS = 5;
    private static final Http1Config HEAD_LIMITS = Http1Config.custom()
            .setMaxLineLength(32 << 10)
            .setMaxHeaderCount(200)
            .build();

    private final HttpUriRequestBase request;
    private final URI url;
    private OutboundPolicy policy;
    private Duration silence = Duration.ofMinutes(1);
    private boolean followsRedirects;
    private @Nullable SSLContext tls;

    /**
     * Begins a request that follows no redirect and trusts the public CAs.
     *
     * @throws IllegalArgumentException unless the URL is an http or https URL with a host
     */
    public OutboundRequest(String method, URI url, OutboundPolicy policy) {
        if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
            throw new IllegalArgumentException("not an HTTP URL");
        }
        this.request = new HttpUriRequestBase(method, url);
        this.url = url;
        this.policy = policy;
    }

    /** Adds a header. */
    public OutboundRequest header(String name, String value) {
        request.addHeader(name, value);
        return this;
    }

    /** Asks for a file from this byte on; see {@link ResumedDownload}. */
    public OutboundRequest from(long offset) {
        return offset == 0 ? this : header("Range", "bytes=%d-".formatted(offset));
    }

    /** Sets the body. */
    public OutboundRequest body(byte[] content) {
        request.setEntity(new ByteArrayEntity(content, null));
        return this;
    }

    /** Sets the body to the content of a file. */
    public OutboundRequest body(Path file) {
        request.setEntity(new PathEntity(file, null));
        return this;
    }

    /** Follows up to five redirects. One from a server on the internet never leads to an internal address. */
    public OutboundRequest followingRedirects() {
        followsRedirects = true;
        return this;
    }

    /** Trusts the CAs of a context instead of the public ones. */
    public OutboundRequest trusting(SSLContext context) {
        tls = context;
        return this;
    }

    /** Fails if the server sends nothing for this long, instead of for a minute. */
    public OutboundRequest silentForAtMost(Duration limit) {
        silence = limit;
        return this;
    }

    /** Sends the request, and returns once the head of the response has come. The time limit includes its body. */
    public OutboundResponse send(Duration limit) throws OutboundException {
        CloseableHttpClient client = client();
        Deadline deadline = new Deadline(limit, request::cancel);
        Runnable abort = () -> {
            deadline.close();
            request.cancel();
            client.close(CloseMode.IMMEDIATE);
        };
        try {
            return new OutboundResponse(client.executeOpen(null, request, null), url, deadline, abort);
        } catch (IOException e) {
            abort.run();
            throw e.getCause() instanceof RedirectException
                    ? new OutboundException("it redirects more than %d times".formatted(MAX_REDIRECTS))
                    : OutboundResponse.describe(e, deadline);
        } catch (UncheckedIOException e) {
            abort.run();
            throw OutboundException.of(Objects.requireNonNull(e.getCause()));
        } catch (IllegalArgumentException | IllegalStateException e) {
            // The library refuses a redirect's malformed URL, or a request that has been cancelled.
            abort.run();
            throw OutboundResponse.describe(new IOException(e), deadline);
        }
    }

    private CloseableHttpClient client() {
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(new CheckingResolver())
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(HEAD_LIMITS)
                        .build())
                .setTlsSocketStrategy(
                        tls == null ? DefaultClientTlsStrategy.createDefault() : new DefaultClientTlsStrategy(tls))
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(CONNECT_TIMEOUT)
                        .setSocketTimeout(Timeout.of(silence))
                        .build());
        return HttpClients.custom()
                .setConnectionManager(connections.build())
                // No proxy from Java's settings: it would resolve names past the check of addresses.
                .setRoutePlanner(new DefaultRoutePlanner(null))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setRedirectsEnabled(followsRedirects)
                        .setMaxRedirects(MAX_REDIRECTS)
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .disableAutomaticRetries()
                .disableContentCompression()
                .disableCookieManagement()
                .build();
    }

    /** The client connects to exactly the addresses that this returns, also if a URL has an address for its host. */
    private final class CheckingResolver implements DnsResolver {

        @Override
        public InetAddress[] resolve(String host) {
            try {
                List<InetAddress> addresses = policy.resolve(host);
                if (addresses.stream().anyMatch(SpecialNetworks::isPublic)) {
                    policy = policy.internetOnly();
                }
                return addresses.toArray(InetAddress[]::new);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String resolveCanonicalHostname(String host) {
            return host;
        }
    }
}
