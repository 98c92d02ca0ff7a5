package dev.covey.pki.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Base class of Covey's trust managers, which routes all JSSE overloads to one client check and one server check. It
 * disables resumption of verified sessions, in both the JDK's TLS and Netty's BoringSSL, because resumption would let a
 * removed node skip verification.
 */
public abstract class ChainTrustManager extends X509ExtendedTrustManager {

    static {
        // BoringSSL under Netty resumes TLS 1.3 sessions by tickets whatever becomes of the session
        // object; Netty reads these properties when its first context is made, after this class.
        System.setProperty("jdk.tls.server.enableSessionTicketExtension", "false");
        System.setProperty("jdk.tls.client.enableSessionTicketExtension", "false");
    }

    /** Verifies a client's chain; throws to reject it. */
    protected abstract void checkClient(X509Certificate[] chain) throws CertificateException;

    /**
     * Verifies a server's chain; throws to reject it.
     *
     * @param dialled the host name that the client passed to TLS, if any
     */
    protected abstract void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException;

    /** Returns no issuer, because a server sends this list to every unauthenticated client. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    /**
     * Returns a trust manager that verifies the same, and tells clients that it wants a certificate from this issuer.
     * Nodes ignore that. Browsers would otherwise ask their users to choose among all their certificates.
     */
    public final ChainTrustManager namingAsIssuer(Supplier<X509Certificate> issuer) {
        ChainTrustManager checks = this;
        return new ChainTrustManager() {
            @Override
            protected void checkClient(X509Certificate[] chain) throws CertificateException {
                checks.checkClient(chain);
            }

            @Override
            protected void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException {
                checks.checkServer(chain, dialled);
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[] {issuer.get()};
            }
        };
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkClient(chain);
        neverResume(session(socket));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkClient(chain);
        neverResume(engine.getHandshakeSession());
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkClient(chain);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        SSLSession session = session(socket);
        checkServer(chain, session == null ? null : session.getPeerHost());
        neverResume(session);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine.getPeerHost());
        neverResume(engine.getHandshakeSession());
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkServer(chain, null);
    }

    private static @Nullable SSLSession session(Socket socket) {
        return socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null;
    }

    private static void neverResume(@Nullable SSLSession session) {
        if (session != null) {
            session.invalidate();
        }
    }
}
