package dev.covey.pki.tls;

import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for mutual TLS between nodes, which requires a node certificate and the membership policy's
 * approval. Validity dates are reported but not enforced, so a cluster recovers from a long shutdown or wrong clocks;
 * the policy handles revocation. Thread-safe.
 */
public final class MemberTrustManager extends ChainTrustManager {

    private final Supplier<TrustBundle> authorities;
    private final MemberPolicy policy;
    private final ExpectedPeer expected;
    private final TrustEvents events;
    private final InstantSource clock;

    /**
     * Creates a trust manager for a client or server.
     *
     * @param authorities the current trust bundle, read on every handshake
     * @param policy consulted on every handshake
     * @param expected the intended peer, when acting as a client
     * @param clock used only to report invalid dates
     */
    public MemberTrustManager(
            Supplier<TrustBundle> authorities,
            MemberPolicy policy,
            ExpectedPeer expected,
            TrustEvents events,
            InstantSource clock) {
        this.authorities = authorities;
        this.policy = policy;
        this.expected = expected;
        this.events = events;
        this.clock = clock;
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        reporting(() -> admit(genuine(chain, PeerVerifier.CLIENT)));
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException {
        reporting(() -> {
            PeerIdentity peer = genuine(chain, PeerVerifier.SERVER);
            if (!expected.is(peer, dialled)) {
                throw new CertificateException(
                        "reached a different node than expected: " + peer.name().id());
            }
            admit(peer);
        });
    }

    private PeerIdentity genuine(X509Certificate[] chain, String purpose) throws CertificateException {
        TrustBundle now = authorities.get();
        try {
            return PeerVerifier.verify(chain, now, purpose);
        } catch (CertificateException e) {
            return PeerVerifier.claimed(chain, now, purpose)
                    .filter(policy::pins)
                    .orElseThrow(() -> e);
        }
    }

    private void admit(PeerIdentity peer) throws CertificateException {
        if (peer.name().kind() != PeerName.Kind.NODE) {
            throw new CertificateException("the peer's certificate is not a node certificate");
        }
        switch (policy.evaluate(peer)) {
            case MemberPolicy.Denied(String reason) -> throw new CertificateException(reason);
            case MemberPolicy.Allowed() -> {
                if (!peer.isValidAt(clock.instant())) {
                    events.outOfDate(peer);
                }
            }
        }
    }

    private void reporting(TrustCheck check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            events.refused(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    @FunctionalInterface
    private interface TrustCheck {
        void run() throws CertificateException;
    }
}
