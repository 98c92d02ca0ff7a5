package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.elastic.balancers.ElasticNames;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec.Availability;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What becomes of load balancers and bastions when their worker is drained. */
final class WorkerDrainTest {

    private final ElasticFixture web =
            new ElasticFixture(3).with(3, 3, "one", RolloutPolicy.LAZY).pass(5);

    @Test
    void aBalancerIsWithdrawnThenClosedAndComesBackOnResume() {
        set("w1", Availability.DRAINED);
        web.pass(25);
        assertThat(advertised()).containsExactlyInAnyOrder("w2", "w3");
        assertThat(on("w1").isIn(Phase.WITHDRAWN)).isTrue();
        assertThat(on("w1").members()).isEqualTo(on("w2").members());
        web.pass(15);
        assertThat(on("w1").isIn(Phase.CLOSING)).isTrue();
        assertThatThrownBy(() -> checkRemovable("w1")).hasMessageContaining("still draining");
        web.closingState = ReportedState.STOPPED;
        web.pass(2);
        assertThat(on("w1").isIn(Phase.STOPPED)).isTrue();
        checkRemovable("w1");

        set("w1", Availability.ACTIVE);
        web.pass(10);
        assertThat(on("w3").isIn(Phase.WITHDRAWN)).isTrue();
        web.pass(30);
        assertThat(advertised()).containsExactlyInAnyOrder("w1", "w2");
        assertThat(balancers()).hasSize(2);
    }

    @Test
    void requestsOfAClosingBalancerKeepInstancesUntilTheTimeOut() {
        set("w1", Availability.MAINTENANCE);
        web.pass(40);
        web.resize(2);
        web.bench.newTerm();
        web.pass(15, () -> assertThat(web.instances()).hasSize(3));
        web.pass(20);
        assertThat(on("w1").isIn(Phase.STOPPED)).isTrue();
        assertThat(web.instances()).hasSize(2);
    }

    @Test
    void balancersWithoutAReplacementKeepServing() {
        List.of("w3", "w2", "w1").forEach(node -> set(node, Availability.DRAINED));
        web.pass(90, () -> assertThat(advertised()).isNotEmpty());
    }

    @Test
    void aServiceWithoutAHealthyInstanceHoldsUpNoDrain() {
        web.firewalled.addAll(List.of("w1", "w2", "w3"));
        web.pass(5);
        set("w1", Availability.DRAINED);
        web.pass(100);
        assertThat(on("w1").isIn(Phase.STOPPED)).isTrue();
    }

    @Test
    void theBalancerOfASilentAgentIsNeverClosed() {
        web.lose("w1");
        web.pass(90);
        assertThat(on("w1").isIn(Phase.WITHDRAWN)).isTrue();
        web.lost.clear();
        web.bench.seed.status(
                CoreKinds.NODE,
                "w1",
                new NodeStatus(NodeStatus.State.READY, web.bench.clock.instant(), "", "1", List.of()));
        web.pass(5);
        assertThat(advertised()).containsExactlyInAnyOrder("w1", "w2");
    }

    @Test
    void aBastionMovesSoThatItsWorkerCanBeRemoved() {
        web.bench.seed.create("back", new NetworkSpec("10.200.0.0/16"));
        web.bench.seed.change(CoreKinds.CLUSTER, ElasticFixture.WEB, WorkerDrainTest::withBastion);
        web.pass(5);
        String node = bastionNode();
        var before = web.bench
                .resources()
                .find(GuestKinds.WORKER_INSTANCE, "web-bastion")
                .spec();
        web.patch("{'drainSeconds': 5}");
        set(node, Availability.DRAINED);
        web.pass(90);
        assertThat(bastionNode()).isNotEmpty().isNotEqualTo(node);
        var after = web.bench
                .resources()
                .find(GuestKinds.WORKER_INSTANCE, "web-bastion")
                .spec();
        assertThat(after.ports()).isEqualTo(before.ports());
        assertThat(after.environment()).as("its host key").isNotEmpty().isEqualTo(before.environment());
        checkRemovable(node);
    }

    private static ClusterSpec withBastion(ClusterSpec cluster) {
        ObjectNode spec = Json.tree(ElasticSpec.of(cluster).orElseThrow());
        spec.withObject("/member/setting").put("network", "back").put("keypair", "ops");
        spec.set(
                "bastion",
                Json.tree(new ElasticSpec.Bastion(
                        "two",
                        OptionalInt.empty(),
                        Optional.of(new ElasticSpec.BastionIdentity(30_022, ResourceSeeder.sealed("key"))))));
        return new ElasticClusterSpec(Json.read(spec, ElasticSpec.class));
    }

    private String bastionNode() {
        return web.instances().stream()
                .filter(i ->
                        i.spec().owner().filter(InstanceSpec.Owner::isBastion).isPresent())
                .findFirst()
                .flatMap(Resource::status)
                .orElseThrow()
                .node();
    }

    private void checkRemovable(String node) {
        DeleteNode.checkEmpty(
                web.bench.resources(),
                web.bench.resources().require(CoreKinds.NODE, node),
                AllProducts.DEFAULT.workloads(new ClusterMetrics()));
    }

    private void set(String node, Availability availability) {
        web.bench.seed.change(CoreKinds.NODE, node, spec -> spec.withAvailability(availability));
    }

    private Set<String> advertised() {
        return ElasticNames.serving(web.bench.resources(), ElasticFixture.WEB);
    }

    private List<LoadBalancerSpec> balancers() {
        return web.bench.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .toList();
    }

    private LoadBalancerSpec on(String node) {
        return balancers().stream()
                .filter(b -> b.node().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
