package dev.covey.master.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembershipControllerTest {
    private final Map<String, Long> heard = new HashMap<>();
    private final Map<String, Duration> ahead = new HashMap<>();
    private final Map<String, MemberHealth> group =
            new HashMap<>(Map.of("m0", MemberHealth.REACHABLE, "m9", MemberHealth.REACHABLE));
    private String active = "m0";
    private long since;
    private boolean onlyRegistered;
    private final EngineFixture bench = new EngineFixture(new MembershipController(
            new NodeLiveness() {
                @Override
                public long since() {
                    return since;
                }

                @Override
                public Optional<Long> lastHeard(String node) {
                    return Optional.ofNullable(heard.get(node));
                }

                @Override
                public Optional<Long> lastTwoWayContact(String node) {
                    return lastHeard(node).filter(_ -> !onlyRegistered);
                }

                @Override
                public Optional<Duration> clockOffset(String node) {
                    return Optional.ofNullable(ahead.get(node));
                }
            },
            this::quorum));

    private QuorumView quorum() {
        List<QuorumMember> members = group.entrySet().stream()
                .map(each -> new QuorumMember(
                        PeerSpec.of(each.getKey(), new HostPort("h", 1)),
                        VotingRole.VOTER,
                        false,
                        OptionalLong.empty(),
                        Optional.empty(),
                        each.getValue()))
                .toList();
        return new QuorumView(active, Optional.of(active), 1, 1, 1, members, false);
    }

    private NodeStatus status() {
        return bench.resources().require(CoreKinds.NODE, "w1").status().orElseThrow();
    }

    private void beat() {
        heard.put("w1", bench.clock.nanos());
    }

    private void wake() {
        beat();
        bench.engine().requeue(MembershipController.NAME, "w1");
        bench.settle();
    }

    private List<String> events() {
        return bench.resources().list(CoreKinds.EVENT).stream()
                .map(e -> e.spec().reason())
                .toList();
    }

    private void startNewTerm() {
        heard.clear();
        since = bench.clock.nanos();
        bench.newTerm();
    }

    @Test
    void aNodeIsReadyAfterAHeartbeatAndLostAfterTwelveSecondsWithoutOne() {
        bench.seed.node("w1", NodeRole.WORKER);
        bench.pass(Duration.ofSeconds(30));
        assertThat(status().state()).isEqualTo(State.JOINING);

        wake();
        assertThat(status().state()).isEqualTo(State.READY);

        bench.pass(Duration.ofSeconds(11));
        assertThat(status().state()).isEqualTo(State.READY);

        bench.pass(Duration.ofSeconds(2));
        assertThat(status().state()).isEqualTo(State.LOST);

        wake();
        assertThat(status().state()).isEqualTo(State.READY);
        assertThat(events()).containsExactly("node_ready", "node_ready");
    }

    @Test
    void anAbandonedJoinIsUndoneAndItsJoinStringIsUsableAgain() {
        bench.seed.node("w1", NodeRole.WORKER).inbound("in", "w1", "");
        bench.seed.create(
                "j",
                JoinStringSpec.withoutApproval(
                        Set.of(NodeRole.WORKER), "hash", bench.clock.instant().plus(Duration.ofHours(1)), 2, ""));
        bench.seed.status(CoreKinds.JOIN_STRING, "j", JoinStringStatus.of(List.of("w0", "w1")));
        bench.pass(AbandonedJoinCleanup.WITHIN.minusSeconds(1));
        assertThat(status().state()).isEqualTo(State.JOINING);
        assertThat(status().why()).contains("10 minutes");

        bench.pass(Duration.ofSeconds(15));
        assertThat(bench.resources().list(CoreKinds.NODE)).isEmpty();
        assertThat(bench.resources().list(VpnKinds.INBOUND)).isEmpty();
        assertThat(bench.resources().require(CoreKinds.JOIN_STRING, "j").status())
                .contains(JoinStringStatus.of(List.of("w0")));
        assertThat(events()).containsExactly("node_abandoned");
    }

    @Test
    void aNodeThatOnceConnectedOrIsARaftMemberIsNeverCleanedUp() {
        bench.seed.node("w1", NodeRole.WORKER).node("m1", NodeRole.MASTER);
        group.put("m1", MemberHealth.UNREACHABLE);
        wake();
        bench.pass(Duration.ofHours(1));

        assertThat(bench.resources().list(CoreKinds.NODE)).hasSize(2);
        assertThat(status().state()).isEqualTo(State.LOST);
    }

    @Test
    void neitherAClockStepNorALeaderChangeUndoesAJoin() {
        bench.seed.node("w1", NodeRole.WORKER);
        bench.settle();
        bench.clock.step(Duration.ofDays(1));
        bench.pass(Duration.ofMinutes(1));
        startNewTerm();
        bench.pass(AbandonedJoinCleanup.WITHIN.minusSeconds(1));

        assertThat(status().state()).isEqualTo(State.JOINING);
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() {
        bench.seed.node("w1", NodeRole.WORKER);
        wake();
        long before = bench.store.view().revision();
        for (int i = 0; i < 600; i++) {
            beat();
            bench.pass(Duration.ofSeconds(1));
        }

        assertThat(bench.store.view().revision()).isEqualTo(before);
    }

    @Test
    void aNewLeaderTermRestartsTheNodeTimeout() {
        bench.seed.node("w1", NodeRole.WORKER);
        wake();
        bench.pass(Duration.ofSeconds(10));
        startNewTerm();
        bench.pass(Duration.ofSeconds(10));
        assertThat(status().state()).isEqualTo(State.READY);

        bench.pass(Duration.ofSeconds(3));

        assertThat(status().state()).isEqualTo(State.LOST);
    }

    @Test
    void aLostNodeStaysLostInANewLeaderTerm() {
        bench.seed.node("w1", NodeRole.WORKER);
        wake();
        bench.pass(Duration.ofSeconds(20));
        startNewTerm();
        bench.pass(Duration.ofSeconds(5));

        assertThat(status().state()).isEqualTo(State.LOST);
    }

    @Test
    void aReportUpdatesVersionAndWarningsButNotTheStateTimestamp() {
        bench.seed.node("w1", NodeRole.WORKER);
        bench.pass(Duration.ofSeconds(5));
        wake();
        var since = status().since();
        bench.seed.commit(report(new ObservedNode("0.1.0", List.of("Xray is missing"), Optional.empty())));
        bench.settle();

        assertThat(status().version()).isEqualTo("0.1.0");
        assertThat(status().warnings()).containsExactly("Xray is missing");
        assertThat(status().since()).isEqualTo(since);
    }

    private TransactionBuilder report(ObservedNode node) {
        return new TransactionBuilder(bench.store.view()).put(ObservedNode.row("w1"), content(node));
    }

    private static byte[] content(ObservedNode node) {
        return Json.bytes(node);
    }

    @Test
    void aLargeClockOffsetRaisesOneAlarmWhoseTextStaysTheSame() {
        bench.seed.node("w1", NodeRole.WORKER);
        ahead.put("w1", Duration.ofHours(3));
        wake();
        long before = bench.store.view().revision();
        for (int i = 0; i < 60; i++) {
            ahead.put("w1", Duration.ofHours(3).plusSeconds(i * 60L));
            beat();
            bench.pass(Duration.ofSeconds(1));
        }
        assertThat(status().warnings()).singleElement().asString().contains("3 h ahead");
        assertThat(bench.store.view().revision()).isEqualTo(before);
        assertThat(CurrentFindings.types(bench, "clock_")).containsExactly("clock_offset");

        ahead.put("w1", Duration.ofSeconds(45));
        beat();
        bench.pass(Duration.ofSeconds(11));
        assertThat(status().warnings()).hasSize(1);

        ahead.put("w1", Duration.ofSeconds(2));
        beat();
        bench.pass(Duration.ofSeconds(11));
        assertThat(status().warnings()).isEmpty();
    }

    @Test
    void eventsNameTheNode() {
        bench.seed.node("w1", NodeRole.WORKER);
        wake();

        EventSpec event = bench.resources().list(CoreKinds.EVENT).getFirst().spec();
        assertThat(event.subject()).isEqualTo("node/w1");
        assertThat(event.text()).isEqualTo("Node 'w1' is ready.");
    }

    @Test
    void aStarvedNodeIsSlowWithTheCauseAndLostOnlyAfterAMinute() {
        bench.seed.node("w1", NodeRole.WORKER);
        wake();
        HostAlert alert = new HostAlert(HostAlert.Cause.CPU_STARVED, "It is throttled.");
        bench.seed.commit(report(new ObservedNode("1", List.of(), Optional.empty(), List.of(alert))));

        bench.pass(Duration.ofSeconds(59));
        assertThat(status().slowness().orElseThrow()).startsWith("It is throttled.");

        bench.pass(Duration.ofSeconds(2));
        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_lost");
    }

    @Test
    void aNodeThatMissedItsWelcomeHasAMinuteToConnectAgain() {
        bench.seed.node("w1", NodeRole.WORKER);
        onlyRegistered = true;
        wake();

        bench.pass(Duration.ofSeconds(59));
        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_slow");

        bench.pass(Duration.ofSeconds(2));
        assertThat(status().state()).isEqualTo(State.LOST);
    }

    @Test
    void theFirstHeartbeatEndsTheLongerTimeout() {
        bench.seed.node("w1", NodeRole.WORKER);
        onlyRegistered = true;
        wake();
        onlyRegistered = false;
        beat();

        bench.pass(Duration.ofSeconds(13));
        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_lost");
    }

    @Test
    void theActiveMasterIsNeverLost() {
        bench.seed.node("w1", NodeRole.MASTER);
        active = "w1";
        wake();

        bench.pass(Duration.ofMinutes(10));

        assertThat(status().slowness()).isPresent();
        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_slow");
    }

    @Test
    void aMasterIsNotCalledReadyUntilItsDatabaseFollowsAgain() {
        bench.seed.node("w1", NodeRole.MASTER);
        group.put("w1", MemberHealth.REACHABLE);
        wake();

        group.put("w1", MemberHealth.DISK_STALLED);
        bench.pass(Duration.ofSeconds(30));
        assertThat(status().slowness().orElseThrow()).contains("disk");

        group.put("w1", MemberHealth.UNREACHABLE);
        wake();
        assertThat(events()).containsExactly("node_ready");
        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_slow");

        group.put("w1", MemberHealth.REACHABLE);
        wake();
        assertThat(events()).endsWith("node_ready");
    }

    @Test
    void aDeadMasterIsLostAfterTwelveSecondsAndNeverSlow() {
        bench.seed.node("w1", NodeRole.MASTER);
        group.put("w1", MemberHealth.REACHABLE);
        wake();
        bench.pass(Duration.ofSeconds(3));
        group.put("w1", MemberHealth.UNREACHABLE);
        bench.pass(Duration.ofSeconds(8));
        assertThat(CurrentFindings.types(bench, "node_")).isEmpty();
        bench.pass(Duration.ofSeconds(2));

        assertThat(CurrentFindings.types(bench, "node_")).containsExactly("node_lost");
    }

    @Test
    void theNodeTimeoutIsASettingOfTheCluster() {
        bench.seed.cluster("c").node("w1", NodeRole.WORKER);
        bench.seed.change(
                CoreKinds.OWN_CLUSTER, "c", spec -> spec.withSettings("", "", Optional.empty(), Optional.of(40_000L)));
        wake();

        bench.pass(Duration.ofSeconds(39));
        assertThat(status().state()).isEqualTo(State.READY);

        bench.pass(Duration.ofSeconds(2));
        assertThat(status().state()).isEqualTo(State.LOST);
    }
}
