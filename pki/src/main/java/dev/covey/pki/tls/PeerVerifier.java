package dev.covey.pki.tls;

import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Verifies that a peer's certificate was issued by this cluster's CA. Shared by all trust managers. */
final class PeerVerifier {

    static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    static final String SERVER = "1.3.6.1.5.5.7.3.1";

    private static final int DIGITAL_SIGNATURE = 0;

    private PeerVerifier() {}

    /**
     * Returns the peer if a trusted CA signed its leaf certificate for this cluster and purpose. Does not check
     * validity dates.
     */
    static PeerIdentity verify(X509Certificate[] chain, TrustBundle bundle, String purpose)
            throws CertificateException {
        if (chain.length == 0) {
            throw new CertificateException("the peer presented no certificate");
        }
        X509Certificate leaf = chain[0];
        X509Certificate signer = bundle.signerOf(List.of(chain))
                .orElseThrow(
                        () -> new CertificateException("the peer's certificate is not from this cluster's" + " CA"));
        if (!usable(leaf, purpose)) {
            throw new CertificateException("the peer's certificate is not for this purpose");
        }
        String cluster = PeerName.of(signer).map(PeerName::clusterId).orElse("");
        return PeerIdentity.of(leaf)
                .filter(peer -> peer.name().clusterId().equals(cluster))
                .orElseThrow(() -> new CertificateException("the peer's certificate has no identity in this cluster"));
    }

    /**
     * Returns the identity that the leaf certificate claims, unverified and meaningful only with a pinned key. Empty
     * for another cluster or purpose.
     */
    static Optional<PeerIdentity> claimed(X509Certificate[] chain, TrustBundle bundle, String purpose)
            throws CertificateException {
        return chain.length == 0 || !usable(chain[0], purpose)
                ? Optional.empty()
                : PeerIdentity.of(chain[0])
                        .filter(peer -> bundle.clusterId()
                                .equals(Optional.of(peer.name().clusterId())));
    }

    private static boolean usable(X509Certificate leaf, String purpose) throws CertificateParsingException {
        boolean[] usage = leaf.getKeyUsage();
        List<String> purposes = leaf.getExtendedKeyUsage();
        return leaf.getBasicConstraints() < 0
                && !leaf.hasUnsupportedCriticalExtension()
                && usage != null
                && usage[DIGITAL_SIGNATURE]
                && purposes != null
                && purposes.contains(purpose);
    }
}
