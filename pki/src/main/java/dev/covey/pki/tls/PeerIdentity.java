package dev.covey.pki.tls;

import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.X509Fingerprint;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a TLS peer, taken from its cluster certificate.
 *
 * @param keyPin hex SHA-256 of its public key
 * @param from start of the certificate's validity
 * @param until end of the certificate's validity
 */
public record PeerIdentity(PeerName name, String keyPin, Instant from, Instant until) {

    /** Returns whether the certificate is valid at the instant. */
    public boolean isValidAt(Instant now) {
        return !now.isBefore(from) && !now.isAfter(until);
    }

    /** Extracts the identity from a certificate, without verifying the signature. */
    static Optional<PeerIdentity> of(X509Certificate certificate) {
        return PeerName.of(certificate)
                .map(name -> new PeerIdentity(
                        name,
                        X509Fingerprint.ofKey(certificate.getPublicKey()),
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant()));
    }

    /**
     * Returns the peer of a session that one of this package's trust managers verified; empty without a session or peer
     * certificate.
     */
    public static Optional<PeerIdentity> of(@Nullable SSLSession session) {
        if (session == null) {
            return Optional.empty();
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate leaf ? of(leaf) : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }
}
