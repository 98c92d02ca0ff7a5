package dev.covey.pki;

import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** A cluster's authority and what tests want from it. */
public record TestTrust(CertificateAuthority authority) {

    /** The moment at which tests play unless they say otherwise. */
    public static final Instant NOW = Instant.parse("2031-05-06T07:08:09Z");

    /** Real randomness: nothing here depends on its values. */
    public static final RandomSource RANDOM = RandomSource.of(new SecureRandom());

    /** A cluster with an authority made at {@link #NOW}. */
    public static TestTrust cluster(String id) {
        return new TestTrust(CertificateAuthority.create(id, NOW, RANDOM));
    }

    /** The authority as a bundle. */
    public TrustBundle authorities() {
        return TrustBundle.of(authority.certificate());
    }

    /** A node whose certificate was issued at a time. */
    public NodeIdentity node(String id, P256Key key, Instant issued) {
        var request = SigningRequest.read(SigningRequest.create(key));
        var order = CertificateTemplate.node(
                authority.clusterId(), id, request.key(), Set.of("n.example"), Set.of("127.0.0.1"));
        return new NodeIdentity(key, authority.issue(order, issued, RANDOM), authorities());
    }

    /** A node with a fresh key and certificate. */
    public NodeIdentity node(String id) {
        return node(id, P256Key.generate(), NOW);
    }

    /** Credentials of another kind. */
    public TlsCredentials holder(PeerName.Kind kind, String id, Instant issued) {
        P256Key key = P256Key.generate();
        var order = new CertificateTemplate(
                new PeerName(authority.clusterId(), kind, id),
                key.publicKey(),
                Set.of(),
                Set.of("127.0.0.1", "::1"),
                Duration.ofDays(90));
        return new TlsCredentials(key.privateKey(), authority.issue(order, issued, RANDOM));
    }
}
