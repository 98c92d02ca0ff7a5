package dev.covey.pki.tls;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for HTTPS connections, which requires a currently valid cluster certificate of an accepted kind.
 * Nodes must also pass the membership policy. As a client it accepts any of the cluster's masters at any address.
 * Thread-safe.
 */
public final class HttpsTrustManager extends ChainTrustManager {

    private final Supplier<TrustBundle> authorities;
    private final Set<PeerName.Kind> kinds;
    private final MemberPolicy policy;
    private final InstantSource clock;

    /**
     * Creates a trust manager for a client or server.
     *
     * @param kinds the accepted kinds of peers
     * @param policy consulted for nodes on every handshake
     * @param clock cluster time, or the local clock on a machine outside the cluster
     */
    public HttpsTrustManager(
            Supplier<TrustBundle> authorities, Set<PeerName.Kind> kinds, MemberPolicy policy, InstantSource clock) {
        this.authorities = authorities;
        this.kinds = EnumSet.copyOf(kinds);
        this.policy = policy;
        this.clock = clock;
    }

    /** Creates a trust manager for clients of a master's HTTPS port that have the cluster's trust bundle. */
    public static HttpsTrustManager ofServers(Supplier<TrustBundle> authorities, InstantSource clock) {
        return new HttpsTrustManager(
                authorities,
                EnumSet.of(PeerName.Kind.SERVER),
                peer -> MemberPolicy.denied("a node certificate is not a server certificate"),
                clock);
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        check(chain, PeerVerifier.CLIENT);
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String dialled) throws CertificateException {
        check(chain, PeerVerifier.SERVER);
    }

    private void check(X509Certificate[] chain, String purpose) throws CertificateException {
        PeerIdentity peer = PeerVerifier.verify(chain, authorities.get(), purpose);
        if (!kinds.contains(peer.name().kind())) {
            throw new CertificateException(
                    "a certificate of kind " + peer.name().kind().word() + " is not accepted here");
        }
        checkDates(peer, clock.instant());
        if (peer.name().kind() == PeerName.Kind.NODE
                && policy.evaluate(peer) instanceof MemberPolicy.Denied(String reason)) {
            throw new CertificateException(reason);
        }
    }

    /** Rejects a certificate that has expired or is not valid yet. */
    static void checkDates(PeerIdentity peer, Instant now) throws CertificateException {
        if (!peer.isValidAt(now)) {
            throw new CertificateException(new ProblemException(new Problem.Failed(
                    "certificate_dates",
                    ("The certificate is valid from %s to %s, and this clock says %s. Set this machine's"
                                    + " clock, or wait until the other side has renewed its certificate.")
                            .formatted(peer.from(), peer.until(), now))));
        }
    }
}
