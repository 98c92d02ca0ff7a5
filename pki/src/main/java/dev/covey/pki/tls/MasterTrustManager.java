package dev.covey.pki.tls;

import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for one master's requests to another's HTTPS port, which requires the server certificate of a
 * current master. Validity dates are not enforced, so clock skew cannot break request forwarding. Thread-safe.
 */
public final class MasterTrustManager extends ChainTrustManager {

    private final Supplier<TrustBundle> authorities;
    private final Predicate<String> masters;

    /**
     * Creates a client-side trust manager. Both arguments are consulted on every handshake.
     *
     * @param authorities the current trust bundle
     * @param masters tests whether a node id belongs to a current master
     */
    public MasterTrustManager(Supplier<TrustBundle> authorities, Predicate<String> masters) {
        this.authorities = authorities;
        this.masters = masters;
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        throw new CertificateException("no client is expected here");
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException {
        PeerIdentity peer = PeerVerifier.verify(chain, authorities.get(), PeerVerifier.SERVER);
        boolean server = peer.name().kind() == PeerName.Kind.SERVER;
        if (!server || !masters.test(peer.name().id())) {
            throw new CertificateException(
                    "the peer is not a master: " + peer.name().id());
        }
    }
}
