package dev.covey.master.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.master.cluster.certificates.ObservedCertificates.Use;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CertificatesControllerTest {

    private final EngineFixture bench = new EngineFixture(new CertificatesController());
    private final Instant now = bench.clock.instant();

    private void holds(Use use, Duration life) {
        Item item = new Item(use, "CN=w1", "CN=ca", "f", "k", now, now.plus(life));
        TransactionBuilder builder = new TransactionBuilder(bench.store.view());
        builder.put(
                ObservedCertificates.row("w1"),
                Json.bytes(new ObservedCertificates("w1", List.of(item), List.of("a"))));
        bench.seed.commit(builder);
        bench.settle();
    }

    private void is(NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, "w1", new NodeStatus(state, Instant.EPOCH, "", "0.1.0", List.of()));
        bench.settle();
    }

    private List<String> warnings() {
        return CertificateWarnings.all(bench.store.view());
    }

    @Test
    void aCertificateThatIsNotRenewedInTimeRaisesAWarning() {
        bench.seed.node("w1", NodeRole.WORKER);
        is(NodeStatus.State.READY);
        holds(Use.NODE, Duration.ofHours(24));
        bench.pass(Duration.ofHours(20));
        assertThat(warnings()).isEmpty();
        bench.pass(Duration.ofHours(1));
        assertThat(warnings()).singleElement().asString().contains("'w1' has not been renewed");
        holds(Use.NODE, Duration.ofDays(2));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aLostNodeGetsNoCertificateWarning() {
        bench.seed.node("w1", NodeRole.WORKER);
        is(NodeStatus.State.READY);
        holds(Use.PROVIDED, Duration.ofMinutes(1));
        bench.pass(Duration.ofMinutes(1));
        assertThat(warnings()).singleElement().asString().contains("--tls-cert");
        is(NodeStatus.State.LOST);
        assertThat(warnings()).isEmpty();
    }
}
