package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.master.vpn.inbounds.InboundStatusController;
import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.master.vpn.subscription.choice.InboundCandidate;
import dev.covey.master.vpn.subscription.choice.VpnTopology;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.TrafficQuota;
import dev.covey.model.cluster.nodes.TrafficQuota.Direction;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.store.StoreTestDsl;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Worker w1 has a quota of 1,000 bytes. It has an inbound of its own, and is the second hop of a chain from w2. */
final class NodeQuotaControllerTest {
    private final ClusterMetrics metrics = new ClusterMetrics();
    private final EngineFixture bench =
            new EngineFixture(new NodeQuotaController(metrics), new InboundStatusController());

    @BeforeEach
    void createInbounds() {
        var ready = new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of());
        List.of("w1", "w2").forEach(id -> bench.seed.node(id, NodeRole.WORKER).status(CoreKinds.NODE, id, ready));
        bench.seed.cluster("c").route("r").inbound("own", "w1", "r").inbound("other", "w2", "r");
        bench.seed.inbound("chain", "w2", "r").hops("chain", "w1");
        Map.of("own", "w1", "other", "w2", "chain", "w2", "chain-hop2", "w1")
                .forEach((id, node) -> StoreTestDsl.done(bench.store, new ObservedInbound(node, 1, true, "").put(id)));
        quota(1000, 15, Direction.BOTH);
        report(1, "eth0", 5000, 5000);
    }

    @Test
    void aQuotaWarnsThenWithdrawsInboundsAndChainsUntilTheResetDay() {
        report(1, "eth0", 5400, 5400);
        assertThat(offered()).hasSize(3);
        assertThat(CurrentFindings.types(bench, "node_quota")).containsExactly("node_quota_high");
        report(1, "eth0", 5500, 5500);
        assertThat(offered()).containsExactly("other");

        assertThat(CurrentFindings.types(bench, "node_quota")).containsExactly("node_quota_exhausted");
        bench.clock.advance(Duration.ofDays(13));
        bench.newTerm();
        assertThat(offered()).containsExactly("other");
        bench.clock.advance(Duration.ofDays(1));
        bench.settle();

        assertThat(offered()).hasSize(3);
        assertThat(month().sentBytes()).isZero();
        assertThat(CurrentFindings.types(bench, "node_quota")).isEmpty();
    }

    @Test
    void newSettingsApplyAtOnceAndKeepTheUsage() {
        report(1, "eth0", 6000, 5300);
        quota(1000, 15, Direction.OUT);
        assertThat(offered()).hasSize(3);
        quota(1000, 31, Direction.LARGER);
        assertThat(offered()).hasSize(1);
        assertThat(month().resetsAt()).isEqualTo("2030-01-31T00:00:00Z");
        quota(1301, 31, Direction.BOTH);
        assertThat(offered()).hasSize(3);
    }

    @Test
    void trafficCountsOnceAcrossANewMasterARebootAndAnotherInterface() {
        report(1, "eth0", 5000, 5010);
        metrics.clear();
        bench.newTerm();
        report(1, "eth0", 5000, 5030);
        assertThat(month().sentBytes()).isEqualTo(30);
        report(2, "eth0", 0, 7);
        assertThat(month().sentBytes()).isEqualTo(37);
        report(2, "eth1", 9000, 9000);
        report(2, "eth1", 0, 1);
        report(2, "eth1", 0, 4);
        assertThat(month().sentBytes()).isEqualTo(40);
    }

    @Test
    void nothingIsStoredWithoutAQuotaOrAfterTheNodeIsRemoved() {
        report(2, "eth0", Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(offered()).hasSize(1);
        quota(0, 15, Direction.BOTH);
        assertThat(offered()).hasSize(3);
        assertThat(bench.store.view().list(NodeTrafficMonth.PREFIX)).isEmpty();

        quota(1000, 15, Direction.BOTH);
        bench.seed.delete(CoreKinds.NODE, "w1");
        assertThat(bench.newTerm().store.view().list(NodeTrafficMonth.PREFIX)).isEmpty();
    }

    private void quota(long bytes, int day, Direction direction) {
        var quota = Optional.of(new TrafficQuota(bytes, day, direction));
        bench.seed.change(CoreKinds.NODE, "w1", node -> node.withTrafficQuota(quota));
        bench.settle();
    }

    private void report(int boot, String name, long received, long sent) {
        var load = new NodeMetrics(
                "w1",
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                bench.time.now(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
        metrics.update(new NodeMetrics.Beat(
                load, Set.of(), Map.of(), Optional.of(new UplinkCounters(boot, name, received, sent))));
        bench.pass(Duration.ofSeconds(61));
    }

    private NodeTrafficMonth month() {
        return NodeTrafficMonth.of(bench.store.view(), "w1").orElseThrow();
    }

    private List<String> offered() {
        return VpnTopology.of(bench.resources(), "w1").pools().getFirst().live().stream()
                .map(InboundCandidate::inbound)
                .toList();
    }
}
