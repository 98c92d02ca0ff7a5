package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.wire.v1.FromMaster.MessageCase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DispatchHeartbeatTest {
    private final DispatchFixture bench = new DispatchFixture();

    @Test
    void inALargeClusterHeartbeatsWaitForEachOtherButARegistrationDoesNot() {
        List<FakeAgent> agents = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            bench.seed.node("n" + i, NodeRole.WORKER);
            agents.add(bench.agent("n" + i).register());
        }
        bench.pass(Duration.ofSeconds(1));
        agents.removeFirst().beat(1);
        bench.settle();

        agents.forEach(agent -> agent.beat(1));
        bench.settle();
        assertThat(agents).allMatch(agent -> agent.count(MessageCase.HEARTBEAT) == 0);
        bench.clock.advance(Duration.ofMillis(200));
        bench.settle();
        assertThat(agents).allMatch(agent -> agent.count(MessageCase.HEARTBEAT) == 1);

        FakeAgent late = bench.agent("w1").register();
        bench.settle();
        assertThat(late.count(MessageCase.WELCOME)).isEqualTo(1);
    }
}
