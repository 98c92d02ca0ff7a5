package dev.covey.master.platform.server;

import javax.net.ssl.SSLContext;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Configures TLS, HTTP/1.1 and HTTP/2 with the limits that apply inside one connection. */
final class HttpProtocols {

    private HttpProtocols() {}

    /** HTTP/1.1 without TLS. */
    static ConnectionFactory[] plain(HttpLimits limits) {
        return new ConnectionFactory[] {new LimitedHttp1(configuration(limits))};
    }

    /** HTTP/2 and HTTP/1.1 over TLS. */
    static ConnectionFactory[] secure(SSLContext context, HttpLimits limits, boolean servesNodes) {
        HttpConfiguration http = configuration(limits);
        var alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol("http/1.1");
        var tls = new SslConnectionFactory(tls(context, servesNodes), alpn.getProtocol());
        // The customizer would refuse every Host header that the certificate does not name.
        tls.setEnsureSecureRequestCustomizer(false);
        return new ConnectionFactory[] {tls, alpn, new LimitedHttp2(http, limits.streams()), new LimitedHttp1(http)};
    }

    private static SslContextFactory.Server tls(SSLContext context, boolean servesNodes) {
        var tls = new SslContextFactory.Server();
        tls.setSslContext(context);
        tls.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        tls.setWantClientAuth(servesNodes);
        tls.setRenegotiationAllowed(false);
        return tls;
    }

    private static HttpConfiguration configuration(HttpLimits limits) {
        HttpConfiguration http = new HttpConfiguration();
        http.setRequestHeaderSize(limits.headerBytes());
        http.setIdleTimeout(limits.writeTimeout().toMillis());
        http.setSendServerVersion(false);
        // The cache would cost each connection about 100 kB.
        http.setHeaderCacheSize(0);
        // Heap buffers count against the one limit that the launcher sets.
        http.setUseInputDirectByteBuffers(false);
        http.setUseOutputDirectByteBuffers(false);
        // The API validates the raw path itself, and nothing uses the path as Jetty decodes it.
        http.setUriCompliance(UriCompliance.UNSAFE);
        return http;
    }
}
