package dev.covey.master.vpn.inbounds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.master.vpn.probes.ProbeVerdict;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundStatus.State;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTestDsl;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InboundStatusControllerTest {
    private final EngineFixture bench = new EngineFixture(new InboundStatusController());

    @BeforeEach
    void oneInboundOnOneWorker() {
        bench.seed.node("w1", NodeRole.WORKER).inbound("i1", "w1", "");
        node(NodeStatus.State.READY);
    }

    private void node(NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, "w1", new NodeStatus(state, Instant.EPOCH, "", "", List.of()));
        bench.settle();
    }

    private void report(long generation, boolean active, String why) {
        ObservedInbound row = new ObservedInbound("w1", generation, active, why);
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(ObservedInbound.row("i1"), Json.bytes(row)));
        bench.settle();
    }

    private InboundStatus status() {
        return bench.resources().require(VpnKinds.INBOUND, "i1").status().orElseThrow();
    }

    private void verdict(ProbeVerdict verdict) {
        StoreTestDsl.done(bench.store, verdict.change("i1"));
        bench.settle();
    }

    @Test
    void failingProbesWithdrawAnInboundUntilTheyPass() {
        report(1, true, "");
        verdict(ProbeVerdict.SUSPECT);
        assertThat(status().state()).isEqualTo(State.ACTIVE);
        verdict(ProbeVerdict.UNREACHABLE);
        assertThat(status().state()).isEqualTo(State.UNAVAILABLE);
        assertThat(status().why()).startsWith("Unreachable from your servers");
        bench.newTerm();
        verdict(ProbeVerdict.MASQUERADE_DOWN);
        assertThat(status().why()).contains("www.example.com");
        assertThat(CurrentFindings.types(bench, "inbound_")).containsExactly("inbound_unreachable");
        verdict(ProbeVerdict.HEALTHY);
        assertThat(status()).isEqualTo(new InboundStatus(State.ACTIVE, "", 1));
        assertThat(CurrentFindings.types(bench, "inbound_")).isEmpty();
    }

    @Test
    void aLostWorkerThatStillServesShowsNoData() {
        node(NodeStatus.State.LOST);
        verdict(ProbeVerdict.SERVING_SILENTLY);
        assertThat(status().why()).startsWith("No data from server");
    }

    @Test
    void anInboundIsPendingUntilItsWorkerReports() {
        assertThat(status().state()).isEqualTo(State.PENDING);

        report(1, true, "");

        assertThat(status()).isEqualTo(new InboundStatus(State.ACTIVE, "", 1));
    }

    @Test
    void anInboundFailsWithItsWorkersReason() {
        report(1, false, "port 443 is taken");
        report(2, false, "port 443 is taken");

        assertThat(status()).isEqualTo(new InboundStatus(State.FAILED, "port 443 is taken", 2));
        assertThat(CurrentFindings.of(bench, "inbound_"))
                .singleElement()
                .asString()
                .contains("inbound_failed", "port 443 is taken");
    }

    @Test
    void anInboundIsUnavailableWhileItsWorkerIsLost() {
        report(1, true, "");
        node(NodeStatus.State.LOST);
        assertThat(status())
                .isEqualTo(new InboundStatus(
                        State.UNAVAILABLE,
                        "Server unavailable.",
                        1,
                        Optional.of(InboundStatus.Reason.SERVER_UNAVAILABLE)));

        node(NodeStatus.State.READY);
        assertThat(status().state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void anInboundIsUnavailableWhenItsWorkerIsRemoved() {
        bench.seed.delete(CoreKinds.NODE, "w1");
        bench.settle();

        assertThat(status().state()).isEqualTo(State.UNAVAILABLE);
    }

    @Test
    void aChainIsActiveOnlyWhileAllItsHopsAreAndNamesTheOneThatIsNot() {
        bench.seed.node("w2", NodeRole.WORKER).node("w3", NodeRole.WORKER).hops("i1", "w2", "w3");
        report(1, true, "");
        assertThat(statusAfter(new ObservedInbound("w2", 1, true, "").put("i1-hop2")))
                .startsWith("PENDING Hop 3 ('w3')");
        assertThat(statusAfter(new ObservedInbound("former", 1, true, "").put("i1-hop3")))
                .startsWith("PENDING Hop 3");
        assertThat(statusAfter(new ObservedInbound("w3", 1, false, "Port taken.").put("i1-hop3")))
                .isEqualTo("UNAVAILABLE Hop 3 ('w3'): Port taken.");
        assertThat(CurrentFindings.types(bench, "inbound_")).hasSize(1);
        assertThat(statusAfter(new ObservedInbound("w3", 1, true, "").put("i1-hop3")))
                .startsWith("ACTIVE");
        assertThat(statusAfter(ProbeVerdict.UNREACHABLE.change("i1-hop3")))
                .startsWith("UNAVAILABLE Hop 3 ('w3'): Unreachable from the previous hop");
        assertThat(CurrentFindings.types(bench, "inbound_")).containsExactly("inbound_unreachable");

        bench.seed.status(
                CoreKinds.NODE, "w2", new NodeStatus(NodeStatus.State.LOST, Instant.EPOCH, "", "", List.of()));
        bench.settle();
        assertThat(status().why()).isEqualTo("Hop 2 ('w2'): Server unavailable.");
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .delete(bench.resources().require(CoreKinds.NODE, "w2")));
        bench.settle();
        assertThat(status().why()).startsWith("Hop 2: Its worker was removed.");
        assertThat(CurrentFindings.types(bench, "inbound_")).hasSize(1);
    }

    private String statusAfter(RowMutation change) {
        StoreTestDsl.done(bench.store, change);
        bench.settle();
        return status().state() + " " + status().why();
    }
}
