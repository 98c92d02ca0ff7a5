package dev.covey.master.vpn.routes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundStatus.State;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoutesControllerTest {
    private final EngineFixture bench = new EngineFixture(new RoutesController());

    @BeforeEach
    void twoRoutesAndTwoInbounds() {
        bench.seed
                .node("w1", NodeRole.WORKER)
                .node("w2", NodeRole.WORKER)
                .route("a")
                .route("b");
        bench.seed.inbound("i1", "w1", "a").inbound("i2", "w2", "a");
        inbound("i1", State.ACTIVE);
        inbound("i2", State.ACTIVE);
    }

    private void inbound(String id, State state) {
        bench.seed.status(VpnKinds.INBOUND, id, new InboundStatus(state, "", 1));
        bench.settle();
    }

    private RouteStatus status(String route) {
        return bench.resources().require(VpnKinds.ROUTE, route).status().orElseThrow();
    }

    @Test
    void aRouteCountsItsTotalAndLiveInbounds() {
        assertThat(status("a")).isEqualTo(new RouteStatus(2, 2));
        assertThat(status("b")).isEqualTo(new RouteStatus(0, 0));

        inbound("i2", State.UNAVAILABLE);

        assertThat(status("a")).isEqualTo(new RouteStatus(2, 1));
    }

    @Test
    void aMovedInboundIsCountedInItsNewRoute() {
        bench.seed.change(VpnKinds.INBOUND, "i1", i -> i.inRoute("b"));
        bench.settle();

        assertThat(status("a")).isEqualTo(new RouteStatus(1, 1));
        assertThat(status("b")).isEqualTo(new RouteStatus(1, 1));

        bench.seed.delete(VpnKinds.INBOUND, "i1");
        bench.settle();

        assertThat(status("b")).isEqualTo(new RouteStatus(0, 0));
    }

    @Test
    void inboundsOfADrainedNodeDoNotCountAsLive() {
        bench.seed.change(CoreKinds.NODE, "w1", n -> n.withAvailability(NodeSpec.Availability.DRAINED));
        bench.settle();

        assertThat(status("a")).isEqualTo(new RouteStatus(2, 1));
    }
}
