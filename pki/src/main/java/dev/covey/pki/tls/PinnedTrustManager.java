package dev.covey.pki.tls;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for clients that know only the digest of the cluster's CA, for example from a join string. The
 * server must present that CA and a server certificate signed by it. Thread-safe.
 */
public final class PinnedTrustManager extends ChainTrustManager {

    private static final int MAX_CERTIFICATES = 10;

    private final String digest;
    private final InstantSource clock;
    private final AtomicReference<@Nullable X509Certificate> seen = new AtomicReference<>();

    /**
     * Creates a client-side trust manager.
     *
     * @param digest hex SHA-256 of the DER-encoded CA certificate
     */
    public PinnedTrustManager(String digest, InstantSource clock) {
        this.digest = digest;
        this.clock = clock;
    }

    /** Returns the CA certificate after a successful handshake. */
    public Optional<X509Certificate> authority() {
        return Optional.ofNullable(seen.get());
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException {
        X509Certificate authority = Arrays.stream(chain)
                .limit(MAX_CERTIFICATES)
                .filter(each -> Sha256Digests.constantTimeEquals(X509Fingerprint.of(each), digest))
                .filter(TrustBundle::isAuthority)
                .findFirst()
                .orElseThrow(() -> otherCluster(chain));
        PeerIdentity peer = PeerVerifier.verify(chain, TrustBundle.of(authority), PeerVerifier.SERVER);
        if (peer.name().kind() != PeerName.Kind.SERVER) {
            throw new CertificateException("the peer's certificate is not a server certificate");
        }
        HttpsTrustManager.checkDates(peer, clock.instant());
        seen.set(authority);
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        throw new CertificateException("this side is a client");
    }

    private CertificateException otherCluster(X509Certificate[] chain) {
        String found = chain.length == 0 ? "nothing" : X509Fingerprint.of(chain[chain.length - 1]);
        return new CertificateException(new ProblemException(new Problem.Failed(
                "authority_unknown",
                ("The server is not the right cluster: the SHA-256 of its CA should be %s, and it presents"
                                + " %s. Nothing was sent. Check the address and create a new join string with 'covey"
                                + " join-info'.")
                        .formatted(digest, found))));
    }
}
