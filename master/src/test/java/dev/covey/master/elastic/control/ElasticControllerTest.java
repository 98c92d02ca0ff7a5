package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.InstanceFailure;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.RolloutPolicy.Mode;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ElasticControllerTest {

    private static final RolloutPolicy ROLLING = new RolloutPolicy(Mode.ROLLING, 1, 10, 0);

    @Test
    void aNewClusterGetsItsInstancesAndTwoLoadBalancers() {
        ElasticFixture web =
                new ElasticFixture(3).with(3, 5, "one", RolloutPolicy.LAZY).pass(5);
        assertThat(web.state().status().state()).isEqualTo(State.ACTIVE);
        assertThat(web.state().healthy()).isEqualTo(3);
        assertThat(web.instances()).extracting(Resource::name).contains("web-1", "web-2", "web-3");
        assertThat(web.instances().stream().flatMap(i -> i.spec().ports().stream()))
                .extracting(PublishedPort::outside)
                .doesNotHaveDuplicates();
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER)).hasSize(2);
    }

    @Test
    void theClusterScalesOutWithLoadAndBackInToItsMinimum() {
        ElasticFixture web =
                new ElasticFixture(3).with(2, 6, "one", RolloutPolicy.LAZY).pass(60);
        web.work = 1.9;
        web.pass(60);
        assertThat(web.state().healthy()).isEqualTo(4);
        web.work = 0.1;
        web.pass(900, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(2));
        assertThat(web.instances()).hasSize(2);
        assertThat(web.state().decisions()).extracting("to").containsExactly(4, 3, 2);
    }

    @Test
    void theInstancesOfAnAbandonedUpdateAreRecordedAsFailed() {
        ElasticFixture web =
                new ElasticFixture(2).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);
        web.change("broken", ROLLING);
        web.pass(200);
        assertThat(web.running("broken")).isZero();
        assertThat(InstanceFailure.list(web.bench.store.view()))
                .extracting(InstanceFailure::imageName)
                .containsOnly("broken");
    }

    @Test
    void waitingRequestsCountAsLoadAndPreventShrinking() {
        ElasticFixture web =
                new ElasticFixture(3).with(2, 4, "one", RolloutPolicy.LAZY).pass(60);
        web.work = 0.18;
        web.instances().forEach(instance -> web.waits.put(instance.id(), 1.0));
        assertThat(web.pass(30).state().size()).isEqualTo(4);

        web.waits.clear();
        web.waits.put(web.instances().getFirst().id(), 0.9);
        web.pass(400, () -> assertThat(web.state().size()).isEqualTo(4));

        web.instances().forEach(instance -> web.waits.put(instance.id(), 0.3));
        assertThat(web.pass(120).state().size()).as("idle on a busy machine").isEqualTo(2);
    }

    @Test
    void aLazyRolloutAffectsOnlyNewInstances() {
        ElasticFixture web =
                new ElasticFixture(2).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);
        web.change("two", RolloutPolicy.LAZY);
        web.pass(60);
        assertThat(web.running("one")).isEqualTo(2);
        assertThat(web.state().status().why()).isEqualTo("0 of 2 instances are updated.");
        web.bench.seed.commit(new TransactionBuilder(web.bench.store.view())
                .delete(web.instances().getFirst()));
        web.pass(60);
        assertThat(web.running("two")).isEqualTo(1);
    }

    @Test
    void aRollingUpdateReplacesAllInstancesWithoutReducingTheHealthyCount() {
        ElasticFixture web =
                new ElasticFixture(3).with(3, 3, "one", RolloutPolicy.LAZY).pass(5);
        web.change("two", ROLLING);
        web.pass(90, () -> {
            assertThat(web.state().healthy()).isGreaterThanOrEqualTo(3);
            assertThat(web.instances()).hasSizeLessThanOrEqualTo(5);
        });
        assertThat(web.running("two")).isEqualTo(3);
        assertThat(web.instances()).hasSize(3);
    }

    @Test
    void aCanaryRolloutKeepsItsCountWhileTheClusterIsResized() {
        ElasticFixture web =
                new ElasticFixture(3).with(4, 4, "one", RolloutPolicy.LAZY).pass(5);
        web.change("two", new RolloutPolicy(Mode.ROLLING, 3, 10, 1));
        web.pass(90, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(4));
        assertThat(web.running("two")).isEqualTo(1);
        assertThat(web.running("one")).isEqualTo(3);
        assertThat(web.state().status().why()).isEqualTo("1 of 4 instances are updated; the rollout is paused.");
        web.resize(7);
        web.pass(30, () -> assertThat(web.running("two")).isEqualTo(1));
        assertThat(web.running("one")).isEqualTo(6);
        web.resize(3);
        web.pass(60, () -> assertThat(web.running("two")).isEqualTo(1));
        assertThat(web.running("one")).isEqualTo(2);
        web.change("two", ROLLING);
        web.pass(90, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(3));
        assertThat(web.running("two")).isEqualTo(3);
    }

    @Test
    void unhealthyCanariesAreRolledBack() {
        ElasticFixture web =
                new ElasticFixture(3).with(4, 4, "one", RolloutPolicy.LAZY).pass(5);
        web.change("broken", new RolloutPolicy(Mode.ROLLING, 1, 10, 2));
        web.pass(300, () -> assertThat(web.running("one")).isGreaterThanOrEqualTo(4));
        assertThat(web.running("broken")).isZero();
        assertThat(web.instances()).hasSize(4);
    }

    @Test
    void anUpdateThatNeverBecomesHealthyIsRolledBack() {
        ElasticFixture web =
                new ElasticFixture(3).with(3, 3, "one", RolloutPolicy.LAZY).pass(5);
        web.change("broken", ROLLING);
        web.pass(300, () -> assertThat(web.running("one")).isGreaterThanOrEqualTo(3));
        assertThat(web.running("broken")).isZero();
        assertThat(web.state().status().state()).isEqualTo(State.ACTIVE);
        assertThat(web.wanted().member().image()).isEqualTo("one");
        assertThat(web.state().status().warnings())
                .singleElement()
                .asString()
                .contains("'broken' was rolled back", "keeps image 'one'", "logs web-4");
        assertThat(web.placement()).containsOnlyKeys("web-1", "web-2", "web-3");
        web.change("two", ROLLING);
        web.pass(90);
        assertThat(web.running("two")).isEqualTo(3);
        assertThat(web.state().status().state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void aNewMasterContinuesARollout() {
        ElasticFixture web =
                new ElasticFixture(3).with(4, 4, "one", RolloutPolicy.LAZY).pass(5);
        web.change("two", ROLLING);
        for (int i = 0; i < 15; i++) {
            web.pass(7, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(4));
            web.bench.newTerm();
        }
        assertThat(web.running("two")).isEqualTo(4);
        assertThat(web.instances()).hasSize(4);
    }

    @Test
    void aLostWorkersInstancesAndLoadBalancerMoveToOtherWorkers() {
        ElasticFixture web =
                new ElasticFixture(3).with(3, 3, "one", RolloutPolicy.LAZY).pass(5);
        String gone = web.bench
                .resources()
                .list(ElasticKinds.LOAD_BALANCER)
                .getFirst()
                .spec()
                .node();
        web.lose(gone);
        web.pass(30);
        assertThat(web.state().healthy()).isEqualTo(3);
        assertThat(web.instances())
                .noneMatch(i -> i.status().map(InstanceStatus::node).orElse("").equals(gone));
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .filteredOn(b -> b.spec().drain().isEmpty())
                .hasSize(2)
                .noneMatch(b -> b.spec().node().equals(gone));
    }

    @Test
    void whenAllWorkersAreSilentTheirLoadBalancersStay() {
        ElasticFixture web =
                new ElasticFixture(2).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);
        var before =
                web.bench.resources().list(ElasticKinds.LOAD_BALANCER).stream().map(Resource::id);
        for (String worker : List.of("w1", "w2")) {
            web.lose(worker);
        }
        web.pass(60);
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .extracting(Resource::id)
                .containsExactlyElementsOf(before.toList());
    }

    @Test
    void aLargeScaleInDrainsAllSurplusInstancesAtOnce() {
        ElasticFixture web =
                new ElasticFixture(20).with(60, 60, "one", RolloutPolicy.LAZY).pass(10);
        web.resize(5);
        web.pass(
                10,
                () -> assertThat(web.state().leaving()).hasSize(web.instances().size() - 5));
        assertThat(web.instances()).hasSize(5);
    }

    @Test
    void drainingAWorkerMovesItsInstancesWithoutReducingTheHealthyCount() {
        ElasticFixture web =
                new ElasticFixture(3).with(3, 3, "one", RolloutPolicy.LAZY).pass(5);
        String drained = web.instances().getFirst().status().orElseThrow().node();
        Resources resources = web.bench.resources();
        var node = resources.require(CoreKinds.NODE, drained);
        web.bench.seed.commit(new TransactionBuilder(resources.view())
                .update(node, node.spec().withAvailability(NodeSpec.Availability.DRAINED)));
        web.pass(60, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(3));
        assertThat(web.instances())
                .hasSize(3)
                .noneMatch(i -> i.status().map(InstanceStatus::node).orElse("").equals(drained));
    }

    @Test
    void aDegradedClusterRecoversOnlyWhenItsInstancesAreHealthy() {
        ElasticFixture web =
                new ElasticFixture(3).with(1, 1, "one", RolloutPolicy.LAZY).pass(5);
        web.firewalled.addAll(List.of("w1", "w2", "w3"));
        web.pass(30);
        assertThat(CurrentFindings.types(web.bench, "service_")).containsExactly("service_down");
        web.pass(270);
        assertThat(web.placement()).as("it was replaced").doesNotContainKey("web-1");
        assertThat(web.state().status().state()).isEqualTo(ClusterStatus.State.DEGRADED);
        web.firewalled.clear();
        web.pass(30);
        assertThat(CurrentFindings.types(web.bench, "service_")).isEmpty();
    }

    @Test
    void deletingAClusterRemovesItsInstancesBalancersAndState() {
        ElasticFixture web =
                new ElasticFixture(2).with(30, 30, "one", RolloutPolicy.LAZY).pass(10);
        web.closingState = ReportedState.STOPPED; // no request is in flight
        web.bench.seed.commit(new TransactionBuilder(web.bench.store.view())
                .delete(web.bench.resources().require(CoreKinds.CLUSTER, ElasticFixture.WEB)));
        web.pass(2);
        assertThat(web.instances()).isEmpty();
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER)).isEmpty();
        assertThat(web.bench.store.view().list("e/elastic/")).isEmpty();
    }
}
