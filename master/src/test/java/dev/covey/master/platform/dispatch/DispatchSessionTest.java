package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.wire.v1.AskFull;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.FromMaster.MessageCase;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.Renewal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DispatchSessionTest {
    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent registered(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    @Test
    void anAgentThatRegistersIsWelcomedWithTheEpochAndTheMasters() {
        FakeAgent agent = registered("w1");

        var welcome = agent.received.getFirst().getWelcome();
        assertThat(welcome.getEpoch().getTerm()).isEqualTo(1);
        assertThat(welcome.getMasters().getMastersList())
                .extracting(m -> m.getId() + " " + m.getAddresses(0) + " " + m.getActive())
                .containsExactly("m1 m1.example:8444 true");
        assertThat(welcome.getMasters().getSignature().isEmpty()).isFalse();
        assertThat(bench.awake).containsExactly("w1");
        assertThat(agent.mayHear).isEqualTo(2);
    }

    @Test
    void aClusterOfMoreThan500NodesAsksForFewerHeartbeats() {
        assertThat(registered("w1").received.getFirst().getWelcome().getHeartbeatMillis())
                .isEqualTo(1000);

        for (int nodes = 3; nodes < 600; nodes++) {
            bench.seed.node("n" + nodes, NodeRole.WORKER);
        }

        assertThat(registered("w2").received.getFirst().getWelcome().getHeartbeatMillis())
                .isEqualTo(1200);
    }

    @Test
    void noSessionIsAcceptedWhileLeadershipCannotBeConfirmed() {
        bench.settle();
        bench.cluster.cut("m1");
        FakeAgent agent = registered("w1");
        assertThat(agent.received).isEmpty();

        bench.cluster.heal("m1");
        bench.pass(Duration.ofSeconds(1));

        assertThat(agent.count(MessageCase.WELCOME)).isEqualTo(1);
    }

    @Test
    void aHeartbeatIsAnsweredOnlyAfterAConfirmationBegunAfterIt() {
        FakeAgent agent = registered("w1");
        bench.cluster.cut("m1");
        agent.beat(1);
        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.count(MessageCase.HEARTBEAT)).isZero();

        bench.cluster.heal("m1");
        agent.beat(2);
        bench.pass(Duration.ofSeconds(1));

        assertThat(agent.received.getLast().getHeartbeat().getSeq()).isEqualTo(2);
        assertThat(bench.dispatch.heartbeats().lastHeard("w1")).isPresent();
    }

    @Test
    void heartbeatsCauseNoWrites() {
        FakeAgent agent = registered("w1");
        long before = bench.store.view().revision();
        for (int i = 0; i < 100; i++) {
            agent.beat(i);
            bench.pass(Duration.ofSeconds(1));
        }

        assertThat(bench.store.view().revision()).isEqualTo(before);
        assertThat(bench.telemetry.latest("w1")).isPresent();
    }

    @Test
    void aNodeOfAnotherIncarnationIsExcludedButNotToldToEraseItsInstances() {
        EpochMark seen = EpochMark.newBuilder().setIncarnation(0).setTerm(1).build();
        FakeAgent late = bench.agent("late")
                .say(FromAgent.newBuilder()
                        .setRegister(Register.newBuilder().setVersion("0.3.0").setEpoch(seen)));
        FakeAgent removed = bench.agent("removed").register(ByteString.EMPTY, 1);
        bench.settle();

        assertThat(late.refusals()).containsExactly("left_outside");
        assertThat(removed.refusals()).containsExactly("removed");
    }

    @Test
    void aNodeOfTheFirstReleaseIsNotServed() {
        FakeAgent old = bench.agent("w1")
                .say(FromAgent.newBuilder().setRegister(Register.newBuilder().setVersion("0.1.0")));
        bench.settle();

        assertThat(old.refusals()).containsExactly("version_too_old");
    }

    @Test
    void anUnknownNodeOfALaterIncarnationIsNotToldToStop() {
        EpochMark seen = EpochMark.newBuilder().setIncarnation(7).setTerm(1).build();
        FakeAgent late = bench.agent("late")
                .say(FromAgent.newBuilder()
                        .setRegister(Register.newBuilder().setVersion("0.3.0").setEpoch(seen)));
        FakeAgent removed = bench.agent("removed").register(ByteString.EMPTY, 1);
        bench.settle();

        assertThat(late.refusals()).containsExactly("epoch_behind");
        assertThat(removed.refusals()).containsExactly("removed");
    }

    @Test
    void unknownAndRemovedNodesAreRefusedPermanently() {
        FakeAgent stranger = registered("nobody");
        FakeAgent agent = registered("w1");
        bench.seed.delete(CoreKinds.NODE, "w1");
        bench.settle();

        assertThat(stranger.refusals()).containsExactly("removed");
        assertThat(stranger.closed).isTrue();
        assertThat(agent.received.getLast().getRefused().getPermanent()).isTrue();
        assertThat(agent.closed).isTrue();
    }

    @Test
    void aKeyOtherThanThePinnedOneIsRefused() {
        FakeAgent agent = bench.agent("w1");
        agent.pin = "0".repeat(64);
        agent.register();
        bench.settle();

        assertThat(agent.refusals()).containsExactly("key_mismatch");
    }

    @Test
    void anAgentThatHasSeenAHigherEpochIsRefused() {
        FakeAgent agent = bench.agent("w1").register(ByteString.EMPTY, 7);
        bench.settle();

        assertThat(agent.refusals()).containsExactly("epoch_behind");
    }

    @Test
    void theNewestSessionOfANodeReplacesTheOneBefore() {
        FakeAgent first = registered("w1");
        FakeAgent second = registered("w1");

        assertThat(first.refusals()).containsExactly("replaced");
        assertThat(second.count(MessageCase.WELCOME)).isEqualTo(1);
    }

    @Test
    void aMessageBeforeRegistrationEndsTheSession() {
        FakeAgent agent = bench.agent("w1").beat(1);
        bench.settle();

        assertThat(agent.refusals()).containsExactly("malformed");
        assertThat(agent.closed).isTrue();
    }

    @Test
    void aSilentSessionAndOneThatNeverRegistersAreEnded() {
        FakeAgent silent = registered("w1");
        FakeAgent mute = bench.agent("w2");
        bench.pass(Duration.ofSeconds(20));

        assertThat(silent.closed).isTrue();
        assertThat(mute.closed).isTrue();
    }

    @Test
    void reportsBecomeRowsAndAreAcknowledgedOnceCommitted() {
        bench.seed.route("r").inbound("i1", "w1", "r").inbound("i2", "w2", "r");
        FakeAgent agent = registered("w1");
        bench.cluster.hold();
        agent.report(5, "i1", 1, ItemStatus.State.ACTIVE).report(6, "i2", 1, ItemStatus.State.ACTIVE);
        bench.settle();
        assertThat(agent.count(MessageCase.REPORT)).isZero();

        bench.cluster.release();
        bench.settle();

        assertThat(agent.received.getLast().getReport().getSeq()).isEqualTo(6);
        assertThat(ObservedInbound.of(bench.store.view(), "i1")).contains(new ObservedInbound("w1", 1, true, ""));
        assertThat(ObservedInbound.of(bench.store.view(), "i2")).isEmpty();
        assertThat(ObservedNode.of(bench.store.view(), "w1").version()).isEqualTo("0.3.0");
    }

    @Test
    void aReportKeepsTheVersionOfARegistrationThatIsNotYetCommitted() {
        bench.seed.inbound("i1", "w1", "");
        bench.settle();
        bench.cluster.hold();
        registered("w1").report(1, "i1", 1, ItemStatus.State.ACTIVE);
        bench.settle();
        bench.cluster.release();
        bench.pass(Duration.ofSeconds(1));

        assertThat(ObservedInbound.of(bench.store.view(), "i1")).isPresent();
        assertThat(ObservedNode.of(bench.store.view(), "w1").version()).isEqualTo("0.3.0");
    }

    @Test
    void aReportWhoseCommitIsLostIsWrittenAgain() {
        bench.seed.inbound("i1", "w1", "");
        FakeAgent agent = registered("w1");
        bench.cluster.hold();
        agent.report(1, "i1", 1, ItemStatus.State.FAILED);
        bench.settle();
        bench.cluster.dropPending();
        bench.cluster.release();
        bench.pass(Duration.ofSeconds(1));

        assertThat(ObservedInbound.of(bench.store.view(), "i1")).isPresent();
        assertThat(agent.count(MessageCase.REPORT)).isEqualTo(1);
    }

    @Test
    void anInboundsReportIsDeletedWithTheInbound() {
        bench.seed.inbound("i1", "w1", "");
        registered("w1").report(1, "i1", 1, ItemStatus.State.ACTIVE);
        bench.settle();
        bench.seed.delete(VpnKinds.INBOUND, "i1");
        bench.settle();

        assertThat(ObservedInbound.of(bench.store.view(), "i1")).isEmpty();
    }

    @Test
    void aCertificateIsRenewedForTheNodeOfTheSession() {
        FakeAgent agent = registered("w1");
        agent.say(FromAgent.newBuilder().setRenewal(Renewal.getDefaultInstance()));
        bench.settle();

        assertThat(agent.received.getLast().getRenewed().getChain(0).toStringUtf8())
                .isEqualTo("w1");
    }

    @Test
    void aNewMasterIsAnnouncedToAgents() {
        FakeAgent agent = registered("w1");
        bench.seed.node("m2", NodeRole.MASTER);
        bench.settle();

        assertThat(agent.received.getLast().getMasters().getMastersCount()).isEqualTo(2);
    }

    @Test
    void aNodeIsNotifiedOfChangesToItsRoleAndMembership() {
        FakeAgent agent = registered("w1");
        assertThat(roleAssignments(agent)).containsExactly("");

        bench.group.add("w1");
        bench.seed.roles("w1", NodeRole.MASTER, NodeRole.WORKER);
        bench.pass(Duration.ofSeconds(2));
        bench.seed.roles("w1", NodeRole.WORKER);
        bench.pass(Duration.ofSeconds(2));
        assertThat(roleAssignments(agent)).endsWith("master, member", "member");

        bench.group.remove("w1");
        bench.pass(Duration.ofSeconds(2));
        assertThat(roleAssignments(agent)).endsWith("");
    }

    @Test
    void aMasterThatCannotConfirmLeadershipAssignsNoRole() {
        FakeAgent agent = registered("w1");
        bench.seed.roles("w1", NodeRole.MASTER, NodeRole.WORKER);
        bench.cluster.cut("m1");
        bench.pass(Duration.ofSeconds(5));
        assertThat(roleAssignments(agent)).containsExactly("");
    }

    private static List<String> roleAssignments(FakeAgent agent) {
        return agent.received.stream()
                .filter(FromMaster::hasRoles)
                .map(FromMaster::getRoles)
                .map(roles -> Stream.of(roles.getMaster() ? "master" : "", roles.getMember() ? "member" : "")
                        .filter(word -> !word.isEmpty())
                        .collect(Collectors.joining(", ")))
                .toList();
    }

    @Test
    void aNewLeaderTermSendsANewerMastersListEvenWithoutChanges() {
        long before =
                registered("w1").received.getFirst().getWelcome().getMasters().getRevision();
        bench.cluster.elect("m1");
        bench.dispatch = bench.start();
        long after =
                registered("w1").received.getFirst().getWelcome().getMasters().getRevision();

        assertThat(after).isGreaterThan(before);
    }

    @Test
    void repeatedRequestsForTheFullSetEndTheSession() {
        FakeAgent agent = registered("w1");
        FromAgent.Builder ask = FromAgent.newBuilder().setAskFull(AskFull.getDefaultInstance());
        agent.say(ask);
        bench.settle();
        agent.say(ask);
        bench.settle();

        assertThat(agent.refusals()).containsExactly("too_often");
    }

    @Test
    void aStoppedDispatcherRefusesExistingAndNewSessions() {
        FakeAgent agent = registered("w1");
        bench.dispatch.stop();
        bench.settle();
        FakeAgent late = registered("w2");

        assertThat(agent.refusals()).containsExactly("not_active");
        assertThat(late.refusals()).containsExactly("not_active");
        assertThat(agent.received).last().extracting(FromMaster::hasRefused).isEqualTo(true);
    }
}
