package dev.covey.pki.tls;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates SSL contexts and parameters. Connections to and within the cluster use only TLS 1.3 (RFC 8446). */
public final class TlsContexts {

    /** The JSSE name of the only enabled protocol. */
    public static final String PROTOCOL = "TLSv1.3";

    private static final int MAX_CAUSES = 16;

    // Only clients without a certificate resume sessions; all others do a full handshake.
    private static final int MAX_SESSIONS = 1024;

    private TlsContexts() {}

    /**
     * Creates a TLS 1.3 context.
     *
     * @param keys the credentials to present; null for none
     */
    public static SSLContext context(@Nullable X509ExtendedKeyManager keys, ChainTrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            KeyManager[] keyManagers = keys == null ? new KeyManager[0] : new KeyManager[] {keys};
            context.init(keyManagers, new TrustManager[] {trust}, null);
            context.getServerSessionContext().setSessionCacheSize(MAX_SESSIONS);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS 1.3", e);
        }
    }

    /** Returns a standard trust manager with these trust anchors. */
    public static X509TrustManager trusting(Collection<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int number = 0;
            for (X509Certificate each : authorities) {
                store.setCertificateEntry("authority-" + number++, each);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every JDK has key stores in memory", e);
        }
    }

    /** Creates a client context for external servers that use the given CAs. */
    public static SSLContext externalClient(Collection<X509Certificate> authorities) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trusting(authorities)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    /** Returns server parameters that require a client certificate. */
    public static SSLParameters memberServer() {
        SSLParameters parameters = parameters();
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    /** Returns server parameters with an optional client certificate; an invalid one is still rejected. */
    public static SSLParameters openServer() {
        SSLParameters parameters = parameters();
        parameters.setWantClientAuth(true);
        return parameters;
    }

    /** Returns client parameters without a server name of their own. */
    public static SSLParameters client() {
        return parameters();
    }

    /**
     * Returns client parameters that ask for a certificate of the cluster. With the JDK's HTTP client, connect by IP
     * address, because that client otherwise replaces the server name with the host name.
     *
     * @param serverName one of {@link ServerNames}
     */
    public static SSLParameters client(String serverName) {
        SSLParameters parameters = parameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        return parameters;
    }

    /** The problem that made a handshake fail on this side, if one of this package's rules did. */
    public static Optional<Problem> problem(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof ProblemException refusal) {
                return Optional.of(refusal.problem());
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    private static SSLParameters parameters() {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(new String[] {PROTOCOL});
        return parameters;
    }
}
