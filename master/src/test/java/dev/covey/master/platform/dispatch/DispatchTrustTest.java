package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.certificates.ClusterTrust.Anchor;
import dev.covey.master.cluster.certificates.ObservedCertificates;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Trust;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DispatchTrustTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final SeededIdGenerator ids = new SeededIdGenerator(5);
    private final CertificateAuthority authority = CertificateAuthority.create("c1", NOW, ids::secret);
    private final DispatchFixture bench = new DispatchFixture();
    private final FakeAgent agent = bench.agent("w1").register();

    private List<Trust> sentTrust() {
        return agent.received.stream()
                .filter(FromMaster::hasTrust)
                .map(FromMaster::getTrust)
                .toList();
    }

    private void put(String row, byte[] value) {
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(row, value));
    }

    private void aSecondLater() {
        bench.clock.advance(Duration.ofSeconds(1));
        bench.settle();
    }

    private HeldCertificates held(String node) {
        CertificateTemplate order =
                CertificateTemplate.node("c1", node, P256Key.generate().publicKey(), Set.of(), Set.of());
        return HeldCertificates.newBuilder()
                .addCertificates(ByteString.copyFrom(X509Fingerprint.der(
                        authority.issue(order, NOW, ids::secret).getFirst())))
                .addTrusted(X509Fingerprint.of(authority.certificate()))
                .build();
    }

    @Test
    void aNodeIsSentTheTrustedAuthoritiesOnceTheyAreStored() {
        bench.settle();
        assertThat(sentTrust()).isEmpty();
        var chosen = ClusterTrust.in(Anchor.bootstrap(authority.certificate())).put();
        put(chosen.key(), chosen.value());
        aSecondLater();
        aSecondLater();
        assertThat(sentTrust())
                .singleElement()
                .satisfies(trust -> assertThat(trust.getAuthoritiesCount()).isOne());
        assertThat(bench.agent("w2").register().received).isEmpty();
    }

    @Test
    void aNodeIsToldWhichKeyToReplaceUntilItHas() {
        var change = new KeyChange("").put("w1");
        put(change.key(), change.value());
        aSecondLater();
        bench.seed.commit(new TransactionBuilder(bench.store.view()).delete(change.key()));
        aSecondLater();
        assertThat(sentTrust()).extracting(Trust::getReplaceKey).containsExactly(ResourceSeeder.pin("w1"), "");
    }

    @Test
    void aNodesReportedCertificatesAreStoredOnlyIfTheyAreItsOwn() {
        bench.settle();
        agent.say(FromAgent.newBuilder().setHeld(held("w1")));
        bench.settle();
        ObservedCertificates shown = ObservedCertificates.of(bench.store.view(), "w1");
        assertThat(shown.own().orElseThrow().expiresAt()).isEqualTo(NOW.plus(Duration.ofDays(1)));
        assertThat(shown.trusted()).hasSize(1);
        assertThat(agent.closed).isFalse();

        agent.say(FromAgent.newBuilder().setHeld(held("w2")));
        bench.settle();
        assertThat(agent.closed).isTrue();
    }
}
