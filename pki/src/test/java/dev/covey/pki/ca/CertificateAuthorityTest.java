package dev.covey.pki.ca;

import static dev.covey.pki.TestTrust.NOW;
import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.pki.ProblemAssertions;
import dev.covey.pki.TestTrust;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.KeyStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {

    private final TestTrust trust = TestTrust.cluster("c1");
    private final CertificateAuthority authority = trust.authority();
    private final P256Key key = P256Key.generate();
    private List<X509Certificate> vouchers = List.of();

    @Test
    void anAuthoritySignsOnlyLeavesForTenYears() {
        X509Certificate own = authority.certificate();
        assertThat(own.getBasicConstraints()).isZero();
        assertThat(own.getKeyUsage()[5]).isTrue();
        assertThat(own.getNotBefore().toInstant()).isBefore(NOW);
        assertThat(own.getNotAfter().toInstant()).isEqualTo(NOW.plus(CertificateAuthority.LIFE));
        assertThat(own.getSubjectX500Principal().getName()).contains("c1");
        assertThat(PeerName.of(own).orElseThrow().clusterId()).isEqualTo("c1");
    }

    @Test
    void aNodeCertificateNamesTheNodeAndIsValidForADay() throws CertificateParsingException {
        X509Certificate leaf = trust.node("n1", key, NOW).certificate();
        assertThat(leaf.getSubjectX500Principal().getName()).contains("CN=n1");
        assertThat(PeerName.of(leaf)).contains(PeerName.node("c1", "n1"));
        assertThat(leaf.getSubjectAlternativeNames()).contains(List.of(2, "n.example"), List.of(7, "127.0.0.1"));
        assertThat(leaf.getExtendedKeyUsage()).hasSize(2);
        assertThat(leaf.getNotBefore().toInstant()).isEqualTo(NOW.minus(CertificateAuthority.BACK_DATING));
        assertThat(leaf.getNotAfter().toInstant()).isEqualTo(NOW.plus(Duration.ofHours(24)));
    }

    @Test
    void serialsAreDistinctPositiveAndShortEnough() {
        Set<Object> serials = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            var serial = trust.node("n1", key, NOW).certificate().getSerialNumber();
            assertThat(serial.signum()).isPositive();
            assertThat(serial.toByteArray().length).isLessThanOrEqualTo(20);
            serials.add(serial);
        }
        assertThat(serials).hasSize(20);
    }

    @Test
    void aCertificateNeverOutlivesItsAuthority() {
        var late = NOW.plus(CertificateAuthority.LIFE).minusSeconds(60);
        assertThat(trust.node("n1", key, late).certificate().getNotAfter())
                .isEqualTo(authority.certificate().getNotAfter());
        assertThat(ProblemAssertions.code(() -> trust.node("n1", key, NOW.plus(CertificateAuthority.LIFE))))
                .isEqualTo("authority_expired");
    }

    @Test
    void invalidCertificateRequestsAreRefused() {
        assertThat(ProblemAssertions.code(() -> order(Set.of("a b"), Set.of(), Duration.ofHours(1))))
                .isEqualTo("invalid");
        assertThat(ProblemAssertions.code(() -> order(Set.of(), Set.of("host"), Duration.ofHours(1))))
                .isEqualTo("invalid");
        assertThat(ProblemAssertions.code(() -> order(Set.of(), Set.of(), Duration.ZERO)))
                .isEqualTo("invalid");
        var foreign = CertificateTemplate.node("c2", "n1", key.publicKey(), Set.of(), Set.of());
        assertThat(ProblemAssertions.code(() -> authority.issue(foreign, NOW, RANDOM)))
                .isEqualTo("invalid");
    }

    @Test
    void onlyTheRecipientCanUnwrapTheAuthoritysKey() {
        byte[] box = authority.wrapFor(key.publicKey());
        CertificateAuthority opened = CertificateAuthority.unwrap(box, key, trust.authorities());
        assertThat(opened.certificate()).isEqualTo(authority.certificate());
        byte[] content = {1};
        assertThat(trust.authorities().verify("x", content, opened.sign("x", content)))
                .isTrue();
        assertThat(ProblemAssertions.code(
                        () -> CertificateAuthority.unwrap(box, P256Key.generate(), trust.authorities())))
                .isEqualTo("wrapped_key_unreadable");
        var other = TestTrust.cluster("c1").authorities();
        assertThat(ProblemAssertions.code(() -> CertificateAuthority.unwrap(box, key, other)))
                .isEqualTo("authority_mismatch");
    }

    @Test
    void anAuthorityIsRestoredFromItsPem() {
        CertificateAuthority back = CertificateAuthority.restore(
                authority.keyPem(), trust.authorities().pem());
        assertThat(back.certificate()).isEqualTo(authority.certificate());
        assertThat(authority.toString()).doesNotContain("PRIVATE");
    }

    private void order(Set<String> names, Set<String> addresses, Duration life) {
        var name = PeerName.server("c1", "n1");
        authority.issue(new CertificateTemplate(name, key.publicKey(), names, addresses, life), NOW, RANDOM);
    }

    @Test
    void anOldAuthorityValidatesItsSuccessorsThroughCrossCertificates() {
        CertificateAuthority second = succeeding(authority, List.of());
        CertificateAuthority third = succeeding(second, vouchers);
        List<X509Certificate> chain = third.withCrossCertificates(vouchers).issue(order(), NOW, RANDOM);

        assertThat(chain).hasSize(4);
        assertThat(trust.authorities().signerOf(chain)).isPresent();
        assertThat(TrustBundle.of(second.certificate()).signerOf(chain)).isPresent();
        assertThat(trust.authorities().signerOf(chain.subList(0, 3))).isEmpty();
        assertThat(TestTrust.cluster("c1").authorities().signerOf(chain)).isEmpty();
    }

    private CertificateAuthority succeeding(CertificateAuthority before, List<X509Certificate> earlier) {
        CertificateAuthority next = CertificateAuthority.create("c1", NOW, RANDOM);
        vouchers = new ArrayList<>(earlier);
        vouchers.addFirst(before.crossSign(next.certificate(), NOW, RANDOM));
        return next;
    }

    private CertificateTemplate order() {
        return CertificateTemplate.node("c1", "n1", key.publicKey(), Set.of(), Set.of());
    }

    @Test
    void aNodeCannotVouchForAnAuthority() {
        CertificateAuthority stranger = CertificateAuthority.create("c1", NOW, RANDOM);
        List<X509Certificate> chain = new ArrayList<>(stranger.issue(order(), NOW, RANDOM));
        chain.addAll(trust.node("n1", key, NOW).chain());
        assertThat(trust.authorities().signerOf(chain)).isEmpty();
    }

    /** The command line judges by the Java platform's own rules. */
    @Test
    void theJdkTrustManagerAcceptsACrossSignedSuccessor() throws Exception {
        Instant now = Instant.now();
        CertificateAuthority first = CertificateAuthority.create("c1", now, RANDOM);
        CertificateAuthority next = CertificateAuthority.create("c1", now, RANDOM);
        List<X509Certificate> chain = next.withCrossCertificates(
                        List.of(first.crossSign(next.certificate(), now, RANDOM)))
                .issue(order(), now, RANDOM);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("first", first.certificate());
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        X509TrustManager platform = (X509TrustManager) factory.getTrustManagers()[0];

        assertThatCode(() -> platform.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN"))
                .doesNotThrowAnyException();
    }
}
