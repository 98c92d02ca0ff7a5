package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.json.Json;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VirtualIpControllerTest {
    private static final VirtualIp IP = new VirtualIp("10.0.0.50", "");

    private final EngineFixture bench = new EngineFixture(new VirtualIpController("m1"));

    private void wanted(Optional<VirtualIp> ip) {
        bench.seed.change(CoreKinds.OWN_CLUSTER, "c", spec -> spec.with(StableAddress.NONE.withVirtualIp(ip)));
        bench.settle();
    }

    private HoldVirtualIpEffect last() {
        return (HoldVirtualIpEffect) bench.started.getLast().effect();
    }

    private HeldAddress row() {
        return HeldAddress.of(bench.store.view()).orElseThrow();
    }

    @Test
    void theHolderIsRecordedBeforeTheAddressIsTaken() {
        bench.seed.cluster("c");
        bench.settle();
        assertThat(bench.started).isEmpty();
        wanted(Optional.of(IP));
        assertThat(last()).isEqualTo(new HoldVirtualIpEffect(IP, false, 0));
        assertThat(row().node()).isEqualTo("m1");
        assertThat(row().held()).isFalse();
        bench.started.getLast().scope().reportProgress(HoldVirtualIpEffect.HELD, "");
        bench.settle();
        assertThat(row().held()).isTrue();
        assertThat(bench.started).hasSize(1);

        wanted(Optional.empty());
        assertThat(row().ip()).isEmpty();
        assertThat(row().node()).as("whom the next one outwaits").isEqualTo("m1");
    }

    @Test
    void aTakeoverWaitsOnlyIfAnotherMachineHeldTheAddress() {
        bench.seed.cluster("c");
        wanted(Optional.of(IP));
        bench.started.getLast().scope().reportProgress(HoldVirtualIpEffect.HELD, "");
        bench.settle().newTerm();
        assertThat(last().waits()).as("it had it itself").isFalse();

        HeldAddress elsewhere = new HeldAddress(Optional.of(IP), "m2", "0.1", false, 0, true, "");
        byte[] value = Json.bytes(elsewhere);
        bench.store.commit(
                StoreTransaction.of(List.of(), List.of(new RowMutation.Put(HeldAddress.ROW, value)), "test", "test"));
        bench.newTerm();
        assertThat(last().waits()).isTrue();
        bench.newTerm();
        assertThat(last().waits()).as("it may not have waited to the end").isTrue();
    }

    @Test
    void aFailureIsReportedOnceAndRetried() {
        bench.seed.cluster("c");
        wanted(Optional.of(IP));
        for (int i = 0; i < 3; i++) {
            assertThat(bench.started).hasSize(i + 1);
            assertThat(last().attempt()).isEqualTo(i);
            bench.started
                    .getLast()
                    .end()
                    .completeExceptionally(new ProblemException(new Problem.Failed("virtual_ip", "It is taken.")));
            bench.settle();

            bench.pass(VirtualIpController.AGAIN.plusSeconds(1));
            assertThat(CurrentFindings.of(bench, "virtual_ip"))
                    .containsExactly("virtual_ip: The active master does not hold 10.0.0.50. It is taken.");
        }
    }
}
