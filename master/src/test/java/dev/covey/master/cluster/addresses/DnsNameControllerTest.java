package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DnsNameControllerTest {
    private static final DnsName NAME = new DnsName(
            "covey.example.org",
            new HostPort("10.0.0.53", 53),
            "covey",
            "hmac-sha256",
            ResourceSeeder.sealed("c2VjcmV0"));

    private final EngineFixture bench = new EngineFixture(new DnsNameController(AllProducts.DEFAULT.serviceNames()));

    private void node(String id, int number, NodeStatus.State state, NodeRole... roles) {
        bench.seed.node(id, roles);
        List<NodeLink> links = List.of(new NodeLink(0, "10.0.0." + number, 0));
        bench.seed.change(CoreKinds.NODE, id, spec -> spec.withLinks(links));
        is(id, state);
    }

    private void is(String id, NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, id, new NodeStatus(state, bench.time.now(), "", "1.0", List.of()));
        bench.settle();
    }

    private void threeMastersAndAWorker() {
        node("m1", 1, NodeStatus.State.READY, NodeRole.MASTER);
        node("m2", 2, NodeStatus.State.READY, NodeRole.MASTER);
        node("m3", 3, NodeStatus.State.JOINING, NodeRole.MASTER);
        node("w1", 4, NodeStatus.State.READY, NodeRole.WORKER);
        bench.seed.cluster("c");
        bench.seed.change(
                CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(StableAddress.NONE.withDnsName(Optional.of(NAME))));
        bench.settle();
    }

    private DnsPublishEffect last() {
        return (DnsPublishEffect) bench.started.getLast().effect();
    }

    private void confirmUpdate() {
        bench.started.getLast().end().complete("told");
        bench.settle();
    }

    @Test
    void theNameResolvesToTheReadyMasters() {
        threeMastersAndAWorker();
        assertThat(last().addresses()).containsExactly("10.0.0.1", "10.0.0.2");
        confirmUpdate();
        assertThat(bench.started).hasSize(1);

        is("m3", NodeStatus.State.READY);
        is("m1", NodeStatus.State.LOST);
        assertThat(last().addresses()).containsExactly("10.0.0.2", "10.0.0.3");
        confirmUpdate();
        int before = bench.started.size();
        is("m2", NodeStatus.State.LOST);
        confirmUpdate();
        is("m3", NodeStatus.State.LOST);
        assertThat(bench.started).as("rather somewhere than nowhere").hasSize(before + 1);
        bench.newTerm();
        assertThat(bench.started).as("the server knows").hasSize(before + 1);
    }

    @Test
    void anUnconfirmedUpdateIsResentWithAHigherNumber() {
        threeMastersAndAWorker();
        long first = last().number();
        bench.newTerm();
        assertThat(last().number()).isGreaterThan(first);
        long second = last().number();
        bench.started
                .getLast()
                .end()
                .completeExceptionally(new ProblemException(new Problem.Failed("dns_failed", "It is away.")));
        bench.settle();
        bench.pass(DnsNameController.AGAIN.plusSeconds(1));
        assertThat(last().number()).isGreaterThan(second);
        assertThat(CurrentFindings.of(bench, "dns_")).singleElement().asString().contains("It is away.");
        confirmUpdate();
        bench.pass(DnsNameController.AGAIN.multipliedBy(2));
        assertThat(bench.started).hasSize(3);
    }
}
