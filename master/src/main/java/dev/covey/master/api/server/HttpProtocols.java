package dev.covey.master.api.server;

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
    static ConnectionFactory[] plain(Bounds bounds) {
        return new ConnectionFactory[] {new LimitedHttp1(configuration(bounds))};
    }

    /** HTTP/2 and HTTP/1.1 over TLS. */
    static ConnectionFactory[] secure(SSLContext context, Bounds bounds) {
        HttpConfiguration http = configuration(bounds);
        var alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol("http/1.1");
        var tls = new SslConnectionFactory(tls(context), alpn.getProtocol());
        // The customizer would refuse every Host header that the certificate does not name.
        tls.setEnsureSecureRequestCustomizer(false);
        return new ConnectionFactory[] {
            tls, alpn, new LimitedHttp2(http, bounds.streams()), new LimitedHttp1(http)
        };
    }

    private static SslContextFactory.Server tls(SSLContext context) {
        var tls = new SslContextFactory.Server();
        tls.setSslContext(context);
        tls.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        tls.setWantClientAuth(true);
        tls.setRenegotiationAllowed(false);
        return tls;
    }

    private static HttpConfiguration configuration(Bounds bounds) {
        HttpConfiguration http = new HttpConfiguration();
        http.setRequestHeaderSize(bounds.headerBytes());
        http.setIdleTimeout(bounds.departure().toMillis());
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
