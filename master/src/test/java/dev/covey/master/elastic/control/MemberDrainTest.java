package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.guests.instances.DeleteInstance;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.tasks.RestartMember;
import dev.covey.master.guests.instances.tasks.StartSnapshot;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeSpec.Availability;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every way in which a member of an elastic cluster is interrupted drains it first. The drain timeout is 30 s. */
final class MemberDrainTest {

    private final ElasticFixture web =
            new ElasticFixture(3).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);

    private final List<String> members =
            web.instances().stream().map(Resource::id).toList();

    enum Interruption {
        DELETE,
        STOP,
        RESTART,
        SNAPSHOT,
        NODE_DRAIN,
        NODE_MAINTENANCE,
        SCALE_IN,
        ROLLOUT,
        ROLLOUT_IN_PLACE,
        CLUSTER_DELETE
    }

    private void begin(Interruption way) {
        String id = members.getFirst();
        web.busy.addAll(members);
        switch (way) {
            case DELETE -> web.run(new DeleteInstance(id));
            case STOP -> update(id, "{\"running\": false}");
            case RESTART -> web.run(new RestartMember(id));
            case SNAPSHOT -> web.run(new StartSnapshot("snapshot1", id, "copy"));
            case NODE_DRAIN -> setWorker(id, Availability.DRAINED);
            case NODE_MAINTENANCE -> setWorker(id, Availability.MAINTENANCE);
            case SCALE_IN -> web.resize(1);
            case ROLLOUT -> web.patch("{'image': 'two', 'rolloutOverride': {'mode': 'rolling'}}");
            case ROLLOUT_IN_PLACE ->
                web.patch(
                        "{'image': 'two', 'rolloutOverride': {'mode': 'rolling', 'maxSurge': 0, 'maxUnavailable': 1}}");
            case CLUSTER_DELETE -> web.run(new DeleteElasticCluster(ElasticFixture.WEB, OptionalLong.empty()));
        }
    }

    /** Returns the first member that gets no new connections. */
    private String awaitDrain() {
        for (int i = 0; i < 60 && members.stream().noneMatch(this::isDraining); i++) {
            assertThat(members).noneMatch(this::isInterrupted);
            web.pass(1);
        }
        return members.stream().filter(this::isDraining).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void aMemberIsInterruptedOnlyAfterItsLastRequest(Interruption way) {
        begin(way);
        String member = awaitDrain();
        web.bench.newTerm();
        web.pass(
                15,
                () -> assertThat(isDraining(member) && !isInterrupted(member)).isTrue());
        web.busy.clear();
        web.closingState = ReportedState.STOPPED;
        assertThat(isInterruptedWithin(member, 3)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aRequestThatNeverEndsHoldsAMemberOnlyForTheDrainTimeout(Interruption way) {
        begin(way);
        assertThat(isInterruptedWithin(awaitDrain(), 36)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "STOP", "RESTART", "SNAPSHOT", "SCALE_IN", "ROLLOUT", "ROLLOUT_IN_PLACE"})
    void aDrainWaitsForALoadBalancerWhoseAgentRestarts(Interruption way) {
        String worker = web.bench
                .resources()
                .list(ElasticKinds.LOAD_BALANCER)
                .getLast()
                .spec()
                .node();
        web.restartAgent(worker);
        begin(way);
        web.busy.clear();
        String member = awaitDrain();

        web.pass(60, () -> assertThat(isInterrupted(member)).isFalse());
        web.busy.add(member);
        web.restore(worker);
        web.pass(15, () -> assertThat(isInterrupted(member)).isFalse());

        web.busy.clear();
        assertThat(isInterruptedWithin(member, 3)).isTrue();
    }

    @Test
    void aMemberThatIsDrainedOnASilentWorkerStaysThereWhileThatWorkerMayUseIt() {
        String member = members.getFirst();
        String worker = instance(member).orElseThrow().status().orElseThrow().node();
        web.agentless.add(worker);
        web.lose(worker);
        web.run(new DeleteInstance(member));

        web.pass(
                60,
                () -> assertThat(instance(member).flatMap(Resource::status).map(InstanceStatus::node))
                        .contains(worker));

        web.restore(worker);
        assertThat(isInterruptedWithin(member, 3)).isTrue();
    }

    @Test
    void theLastReportOfARestartingWorkerHidesNoFailure() {
        web.restartAgent(web.bench
                .resources()
                .list(ElasticKinds.LOAD_BALANCER)
                .getLast()
                .spec()
                .node());
        web.hanging.add(members.getFirst());
        web.pass(2);
        assertThat(web.state().takesConnections(members.getFirst())).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "STOP", "RESTART", "SNAPSHOT"})
    void theClustersNameStopsLeadingToAMemberThatIsDrained(Interruption way) {
        begin(way);
        String member = awaitDrain();
        assertThat(web.state().takesConnections(member)).isFalse();
    }

    @Test
    void membersThatAreRestartedTogetherTakeTurnsAndReturnToService() {
        web.startupSeconds = 4;
        members.forEach(id -> web.run(new RestartMember(id)));
        web.pass(40, () -> assertThat(web.state().seen().keySet()).anyMatch(this::serves));
        assertThat(members).allMatch(this::serves);
        assertThat(web.instances())
                .hasSize(2)
                .allMatch(each -> each.spec().pendingRequest().isEmpty());
    }

    @Test
    void theLastMemberIsDeletedOnceItsReplacementServes() {
        web.startupSeconds = 4;
        members.forEach(id -> web.run(new DeleteInstance(id)));
        assertThatThrownBy(() -> web.run(new RestartMember(members.getFirst()))).hasMessageContaining("draining");
        web.pass(40, () -> assertThat(web.state().seen().keySet()).anyMatch(this::serves));
        assertThat(web.placement()).containsOnlyKeys("web-3", "web-4");
    }

    @Test
    void aStartCancelsAStopThatIsStillDraining() {
        begin(Interruption.STOP);
        String member = awaitDrain();
        update(member, "{\"running\": true}");
        web.pass(40, () -> assertThat(isInterrupted(member)).isFalse());
        assertThat(serves(member)).isTrue();
    }

    @Test
    void aMemberReturnsToServiceWhenItsSnapshotEndsInAnyWay() {
        begin(Interruption.SNAPSHOT);
        String member = awaitDrain();
        var failed = new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), "");
        web.bench.seed.status(CoreKinds.OPERATION, "snapshot1", failed);
        web.pass(6);
        assertThat(serves(member)).isTrue();
    }

    @Test
    void aMemberCannotBeResizedByItself() {
        assertThatThrownBy(() -> update(members.getFirst(), "{\"cpuMillis\": 500}"))
                .hasMessageContaining("covey service update");
    }

    private boolean isInterruptedWithin(String member, int seconds) {
        boolean[] seen = {false};
        // A restart may begin and end within one step.
        long before = instance(member).orElseThrow().meta().generation();
        web.pass(
                seconds,
                () -> seen[0] |= isInterrupted(member)
                        || instance(member).orElseThrow().meta().generation() > before);
        return seen[0];
    }

    private boolean isInterrupted(String id) {
        return instance(id).filter(each -> each.spec().running()).isEmpty()
                || web.state().drains().ready().contains(id);
    }

    private boolean isDraining(String id) {
        return web.bench.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .allMatch(balancer -> balancer.isIn(Phase.CLOSING)
                        || balancer.members().stream()
                                .anyMatch(m -> m.instance().equals(id) && m.leaving()));
    }

    private boolean serves(String id) {
        return !isInterrupted(id) && !isDraining(id) && web.hasStarted(id);
    }

    private Optional<Resource<InstanceSpec, InstanceStatus>> instance(String id) {
        return web.bench.resources().get(GuestKinds.INSTANCE, id);
    }

    private void update(String id, String json) {
        web.run(InstanceKind.declare(ElasticFixture.SEALS)
                .command("update", WriteRequest.of(id, Json.readObject(Json.utf8(json)))));
    }

    private void setWorker(String id, Availability availability) {
        String worker = instance(id).flatMap(Resource::status).orElseThrow().node();
        web.bench.seed.change(CoreKinds.NODE, worker, node -> node.withAvailability(availability));
    }
}
