package dev.covey.master.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.certificates.acme.OrderBackoff;
import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.master.cluster.certificates.acme.PublicCertificateOrders;
import dev.covey.master.cluster.certificates.acme.PublicOrderHistory;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.pki.RandomSource;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CertificateOrderControllerTest {

    private static final String SERVICE = "https://ca.example.org/directory";

    private static final String ISSUER = "019a0000-0000-7000-8000-000000000001";

    private final RandomSource randomness = new SeededIdGenerator(1)::secret;
    private final EngineFixture bench = new EngineFixture(new OperationScheduler(new PublicCertificateOrders()));

    private String lastStage = OrderBackoff.ORDER_STAGE;

    @BeforeEach
    void begin() {
        bench.seed.cluster("c").node("m1", NodeRole.MASTER).node("w1", NodeRole.WORKER);
        bench.settle();
    }

    private void choose(String service) {
        AcmeSettings settings = new AcmeSettings(service, "", bench.clock.instant());
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.withAcme(Optional.of(settings)));
        bench.settle();
    }

    private List<Resource<OperationSpec, OperationStatus>> orders() {
        return new Resources(bench.store.view()).list(CoreKinds.OPERATION);
    }

    /** What is ordered and has not ended is over now. */
    private void end(State state) {
        for (var order : orders()) {
            if (order.status().isEmpty()) {
                var stage = new OperationStatus.Stage(lastStage, state, "", Optional.empty(), Optional.empty());
                OperationStatus ended = new OperationStatus(state, 1, List.of(stage), List.of(), "so");
                bench.seed.status(CoreKinds.OPERATION, order.id(), ended);
            }
        }
        bench.settle();
    }

    /** It lives for ten days. */
    private void issued(String... names) {
        issued(List.of(names), Set.of(names));
    }

    private void issued(List<String> ordered, Set<String> covered) {
        Instant now = bench.clock.instant();
        CertificateAuthority service = CertificateAuthority.create(ISSUER, now, randomness);
        CertificateTemplate order = new CertificateTemplate(
                PeerName.server(ISSUER, "masters"),
                P256Key.generate().publicKey(),
                covered,
                Set.of(),
                Duration.ofDays(10));
        PublicCertificate certificate = new PublicCertificate(
                SERVICE, ordered, PemCodec.text(service.issue(order, now, randomness)), ResourceSeeder.sealed("key"));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(certificate.put()));
        end(State.SUCCEEDED);
    }

    @Test
    void nothingIsOrderedWithoutAnAcmeService() {
        bench.pass(Duration.ofDays(1));
        assertThat(orders()).isEmpty();
    }

    @Test
    void aCertificateIsOrderedForTheMastersNamesAndRenewed() {
        choose(SERVICE);
        assertThat(orders())
                .singleElement()
                .extracting(order -> order.spec().subject())
                .isEqualTo("m1.example");
        bench.pass(Duration.ofHours(5));
        assertThat(orders()).as("one at a time").hasSize(1);
        issued("m1.example");
        bench.pass(Duration.ofDays(4));
        assertThat(orders()).hasSize(1);
        bench.pass(Duration.ofDays(5));
        assertThat(orders()).hasSize(2);
    }

    @Test
    void changedNamesOrAnotherServiceTriggerANewOrder() {
        choose(SERVICE);
        issued("m1.example");
        bench.seed.node("m2", NodeRole.MASTER);
        bench.settle();
        assertThat(orders()).hasSize(2);
        issued("m1.example", "m2.example");
        choose("https://other.example.org/directory");
        assertThat(orders()).hasSize(3);
    }

    @Test
    void aFailedOrderIsRetriedAfterAnHour() {
        choose(SERVICE);
        end(State.FAILED);
        bench.pass(Duration.ofMinutes(50));
        assertThat(orders()).hasSize(1);
        bench.pass(Duration.ofMinutes(20));
        assertThat(orders()).hasSize(2);
        end(State.FAILED);
        choose(SERVICE);
        assertThat(orders()).as("somebody has just asked for it").hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"Order the certificate, 7", "Check the names, 25"})
    void onlyFailuresAtTheServiceLengthenThePause(String stage, int ordersInADay) {
        lastStage = stage;
        choose(SERVICE);
        for (int hour = 0; hour < 24; hour++) {
            end(State.FAILED);
            bench.pass(Duration.ofMinutes(64));
        }
        assertThat(orders().size()).isBetween(ordersInADay - 1, ordersInADay);
    }

    @ParameterizedTest
    @CsvSource({"93.184.216.34, true", "2606:2800:220::1, true", "10.0.0.1, false"})
    void letsEncryptIsAskedForAPublicAddress(String address, boolean ordered) {
        bench.seed.change(CoreKinds.NODE, "m1", spec -> spec.withPublicAddress(address));

        choose(AcmeSettings.LETS_ENCRYPT);

        assertThat(orders())
                .extracting(order -> order.spec().subject())
                .isEqualTo(ordered ? List.of(address) : List.of());
    }

    private void publish() {
        var exposure = new ExposureSettings(List.of("https://cdn.example/sub"), 0, List.of(), List.of());
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.withExposure(exposure));
        bench.settle();
    }

    @Test
    void aNameThatIsTrustedIsLeftOutOnlyWhenTheCertificateIsAboutToEnd() {
        publish();
        choose(SERVICE);
        issued("m1.example", "cdn.example");
        PublicOrderHistory history = PublicOrderHistory.of(new Resources(bench.store.view()));
        Instant now = bench.clock.instant();

        assertThat(history.namesToOrder(now.plus(Duration.ofDays(8))).required())
                .containsExactly("m1.example", "cdn.example");
        assertThat(history.namesToOrder(now.plus(Duration.ofHours(230))).optional())
                .containsExactly("cdn.example");
    }

    @Test
    void aSubscriptionUrlsNameIsOrderedAndTriedDailyWhileItIsLeftOut() {
        choose(SERVICE);
        issued("m1.example");
        publish();
        assertThat(orders()).extracting(order -> order.spec().subject()).contains("m1.example, cdn.example");

        issued(List.of("m1.example", "cdn.example"), Set.of("m1.example"));
        bench.pass(Duration.ofHours(22));
        assertThat(orders()).hasSize(2);
        bench.pass(Duration.ofHours(4));
        assertThat(orders()).hasSize(3);
    }

    @Test
    void nothingIsOrderedWithoutAMasterName() {
        bench.seed.roles("m1", NodeRole.WORKER);
        choose(SERVICE);
        assertThat(orders()).isEmpty();
    }
}
