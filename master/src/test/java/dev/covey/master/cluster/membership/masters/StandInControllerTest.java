package dev.covey.master.cluster.membership.masters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.runtime.control.EngineFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StandInControllerTest {

    private final EngineFixture bench = new EngineFixture(new StandInController());

    private void is(String node, State state) {
        bench.seed.status(CoreKinds.NODE, node, new NodeStatus(state, bench.time.now(), "", "0.1.0", List.of()));
    }

    private List<OperationSpec> begun() {
        return bench.resources().list(CoreKinds.OPERATION).stream()
                .map(o -> o.spec())
                .toList();
    }

    @Test
    void aLostMasterIsReplacedOnceAfterTheDelay() {
        for (String master : List.of("m1", "m2", "m3")) {
            bench.seed.node(master, NodeRole.MASTER);
            is(master, State.READY);
        }
        bench.seed.node("w1", NodeRole.WORKER);
        bench.seed.change(CoreKinds.NODE, "w1", spec -> spec.standingIn(60));
        is("w1", State.READY);
        is("m3", State.LOST);

        bench.pass(Duration.ofSeconds(55));
        assertThat(begun()).isEmpty();

        bench.pass(Duration.ofSeconds(60));
        assertThat(begun()).singleElement().satisfies(operation -> {
            assertThat(operation.type()).isEqualTo("master-stand-in");
            assertThat(operation.successor()).contains("w1");
            assertThat(operation.predecessor()).contains("m3");
        });
        assertThat(bench.whys()).containsOnlyOnce("w1 takes the place of m3");
    }
}
