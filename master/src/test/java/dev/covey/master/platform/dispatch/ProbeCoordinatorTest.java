package dev.covey.master.platform.dispatch;

import static dev.covey.master.vpn.probes.ProbeVerdict.MASQUERADE_DOWN;
import static dev.covey.master.vpn.probes.ProbeVerdict.SERVING_SILENTLY;
import static dev.covey.master.vpn.probes.ProbeVerdict.SUSPECT;
import static dev.covey.master.vpn.probes.ProbeVerdict.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.notifications.AlarmReceiver;
import dev.covey.master.vpn.probes.ProbeCoordinator;
import dev.covey.master.vpn.probes.ProbeVerdict;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeTarget;
import dev.covey.wire.v1.Register;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Rounds of probes over sessions. Worker {@code wN} has the inbound {@code iN}. */
final class ProbeCoordinatorTest {

    private final DispatchFixture bench = new DispatchFixture();
    private final Map<String, FakeAgent> agents = new TreeMap<>();

    /** Whether a worker's probe of another worker's inbound fails. */
    private BiPredicate<String, String> blocked = (_, _) -> false;

    private ProbeOutcome own = ProbeOutcome.PASSED;
    private int probesInLastRound;
    private int fullProbes;
    private boolean quickChecksPass;

    @Test
    void threeRoundsWithdrawAnInboundAndThreeBringItBack() {
        workers(3);
        block("i1");
        assertThat(after(2)).isEmpty();
        assertThat(after(1)).isEqualTo(Map.of("i1", UNREACHABLE));
        block();
        assertThat(after(2)).containsKey("i1");
        assertThat(after(1)).isEmpty();
    }

    @Test
    void shortFailuresAndAgentRestartsWriteNothing() {
        workers(3);
        long revision = bench.store.view().revision();
        for (int i = 0; i < 5; i++) {
            block("i1");
            disconnect("w" + (1 + i % 3));
            after(1);
            connect("w" + (1 + i % 3), true);
            after(1);
            block();
            after(1);
        }
        assertThat(bench.store.view().revision()).isEqualTo(revision);
    }

    @Test
    void oneFailingProberOnlyMarksTheInboundSuspect() {
        workers(2);
        block("i1");
        assertThat(after(9)).isEqualTo(Map.of("i1", SUSPECT));
    }

    @Test
    void aWorkerThatIsNotForTheVpnIsAskedToProbeNothing() {
        workers(2);
        bench.seed
                .node("w3", NodeRole.WORKER)
                .change(CoreKinds.NODE, "w3", spec -> spec.withPurposes(Set.of(NodePurpose.INSTANCES)));
        connect("w3", true);
        block("i1");
        assertThat(after(9)).isEqualTo(Map.of("i1", SUSPECT));
    }

    @Test
    void answersThatNobodyAskedForAreRejectedWithAnAlarm() {
        workers(3);
        bench.seed.node("w4", NodeRole.WORKER).inbound("i4", "w4", "");
        after(2);
        assertThat(new Resources(bench.store.view()).list(CoreKinds.EVENT)).isEmpty();
        FakeAgent liar = Objects.requireNonNull(agents.get("w2"));
        for (long round = 1; round < 20; round++) {
            liar.say(FromAgent.newBuilder()
                    .setProbes(ProbeReport.newBuilder().setRound(round).putOutcomes("i4", ProbeOutcome.FAILED)));
        }
        assertThat(after(3)).isEmpty();
        assertThat(AlarmReceiver.textsFor(bench.store.view()))
                .singleElement()
                .asString()
                .contains("Node 'w2' reported probes");
    }

    @Test
    void workersWithTheSameAddressCountAsOneProber() {
        workers(3);
        NodeSpec second =
                new Resources(bench.store.view()).require(CoreKinds.NODE, "w2").spec();
        bench.seed.change(CoreKinds.NODE, "w3", _ -> second);
        block("i1");
        assertThat(after(9)).isEqualTo(Map.of("i1", SUSPECT));
    }

    @Test
    void workersBehindTheSameNatDoNotJudgeEachOther() {
        workers(3);
        for (int i = 1; i <= 3; i++) {
            NodeLink link = NodeLink.parse(0, "w%1$d.example,local=10.0.0.%1$d".formatted(i));
            bench.seed.change(CoreKinds.NODE, "w" + i, spec -> spec.withLinks(List.of(link)));
        }
        block("i1");
        assertThat(after(9)).isEmpty();
    }

    @Test
    void probersThatFailHalfOfTheirTargetsAreIgnored() {
        workers(5);
        blocked = (worker, inbound) -> worker.matches("w[345]") && inbound.matches("i[12]");
        assertThat(after(9)).isEmpty();
    }

    @Test
    void nothingIsWithdrawnWhenEveryProbeFailsAtOnce() {
        workers(8);
        blocked = (_, _) -> true;
        own = ProbeOutcome.FAILED;
        assertThat(after(9).values()).hasSize(8).containsOnly(SUSPECT);
    }

    @Test
    void knownFailuresDoNotDiscreditProbers() {
        workers(4);
        disconnect("w4");
        block("i1", "i4");
        after(3);
        block("i1", "i2", "i4");
        assertThat(after(3)).isEqualTo(Map.of("i1", UNREACHABLE, "i2", UNREACHABLE));
    }

    @Test
    void aSingleWorkerDetectsThatItsMasqueradeSiteFailsAndRecovers() {
        workers(1);
        own = ProbeOutcome.SITE_DOWN;
        assertThat(after(3)).isEqualTo(Map.of("i1", MASQUERADE_DOWN));
        own = ProbeOutcome.PASSED;
        assertThat(after(3)).isEmpty();
    }

    @Test
    void aDisconnectedWorkerThatStillServesIsDistinguishedFromADeadOne() {
        workers(3);
        disconnect("w1");
        assertThat(after(3)).isEqualTo(Map.of("i1", SERVING_SILENTLY));
        block("i1");
        assertThat(after(3)).isEmpty();
    }

    @Test
    void anOlderAgentThatRejectsProbesKeepsItsInbound() {
        workers(3);
        disconnect("w1");
        connect("w1", false);
        block("i1");
        assertThat(after(9)).isEmpty();
    }

    @Test
    void aVerdictSurvivesAFailoverAndIsDeletedWithItsInbound() {
        workers(3);
        block("i1");
        after(3);
        bench.dispatch.stop();
        bench.settle();
        bench.dispatch = bench.start();
        List.copyOf(agents.keySet()).forEach(node -> connect(node, true));
        for (int i = 0; i < 6; i++) {
            assertThat(after(1)).isEqualTo(Map.of("i1", UNREACHABLE));
        }
        bench.seed.delete(VpnKinds.INBOUND, "i1");
        assertThat(after(1)).isEmpty();
    }

    @Test
    void switchingProbesOffClearsTheVerdict() {
        workers(3);
        block("i1");
        after(3);
        var inbound = new Resources(bench.store.view()).require(VpnKinds.INBOUND, "i1");
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .update(
                        inbound,
                        inbound.meta().labelled(Map.of("probes", "off")).next(),
                        inbound.spec()));
        assertThat(after(1)).isEmpty();
        assertThat(after(5)).isEmpty();
    }

    @Test
    void threeHundredWorkersNeedAtMostSixProbesEachAndFindTheTenthThatIsBlocked() {
        workers(300);
        blocked = (_, inbound) -> inbound.endsWith("0");
        assertThat(after(9).values()).hasSize(30).containsOnly(UNREACHABLE);
        assertThat(probesInLastRound).isBetween(30 * 6, 300 * 6);
    }

    @Test
    void aHealthyWorkerMakesTwoQuickChecksARoundAndFullProbesOnceInTenMinutes() {
        workers(30);
        after(1);
        fullProbes = 0;

        after(60);

        assertThat(fullProbes).isEqualTo(30 * 6);
        assertThat(probesInLastRound).isLessThan(30 * 3);
    }

    @Test
    void aFaultThatOnlyFullProbesSeeIsFound() {
        workers(8);
        after(1);
        quickChecksPass = true;
        block("i1");

        assertThat(after(63)).isEqualTo(Map.of("i1", UNREACHABLE));
    }

    @Test
    void aFailedQuickCheckCountsAsTheFirstOfThreeRounds() {
        workers(8);
        after(5);
        block("i1");

        assertThat(after(2)).isEmpty();
        assertThat(after(1)).isEqualTo(Map.of("i1", UNREACHABLE));
    }

    @Test
    void aHopIsJudgedByThePreviousHopAlone() {
        workers(5);
        bench.seed.hops("i1", "w2", "w3");
        bench.settle();
        Objects.requireNonNull(agents.get("w2")).report(2, "i1-hop2", 2, ItemStatus.State.ACTIVE);
        Objects.requireNonNull(agents.get("w3")).report(2, "i1-hop3", 2, ItemStatus.State.ACTIVE);
        blocked = (worker, inbound) -> inbound.equals("i1-hop3") && !worker.equals("w2");
        assertThat(after(9)).isEmpty();
        blocked = (worker, inbound) -> inbound.equals("i1-hop3") && worker.equals("w2");
        assertThat(after(3)).isEqualTo(Map.of("i1-hop3", UNREACHABLE));
        bench.seed.hops("i1", "w2");
        assertThat(after(2)).isEmpty();
    }

    private void workers(int count) {
        for (int n = 1; n <= count; n++) {
            if (n > 2) {
                bench.seed.node("w" + n, NodeRole.WORKER);
            }
            bench.seed.inbound("i" + n, "w" + n, "");
        }
        for (int n = 1; n <= count; n++) {
            connect("w" + n, true).report(1, "i" + n, 1, ItemStatus.State.ACTIVE);
        }
        after(2);
    }

    private FakeAgent connect(String node, boolean probes) {
        FakeAgent agent = bench.agent(node)
                .say(FromAgent.newBuilder()
                        .setRegister(Register.newBuilder().setBootId("boot").setProbes(probes)));
        agents.put(node, agent);
        bench.settle();
        return agent;
    }

    private void disconnect(String node) {
        Objects.requireNonNull(agents.remove(node)).close();
    }

    private void block(String... inbounds) {
        blocked = (_, inbound) -> List.of(inbounds).contains(inbound);
    }

    /** Plays rounds and returns the stored verdicts. */
    private Map<String, ProbeVerdict> after(int rounds) {
        for (int i = 0; i < rounds; i++) {
            probesInLastRound = 0;
            agents.forEach(this::answer);
            bench.settle();
            bench.clock.advance(ProbeCoordinator.INTERVAL);
            bench.settle();
        }
        StoreView view = bench.store.view();
        return view.list(ProbeVerdict.PREFIX).stream()
                .collect(Collectors.toMap(StoreRow::id, row -> ProbeVerdict.of(view, row.id())));
    }

    private void answer(String node, FakeAgent agent) {
        for (FromMaster message :
                agent.received.stream().filter(FromMaster::hasProbes).toList()) {
            ProbeReport.Builder report =
                    ProbeReport.newBuilder().setRound(message.getProbes().getRound());
            for (ProbeTarget target : message.getProbes().getTargetsList()) {
                ProbeOutcome remote =
                        blocked.test(node, target.getInbound()) ? ProbeOutcome.FAILED : ProbeOutcome.PASSED;
                boolean full = !target.getCredential().isEmpty();
                ProbeOutcome outcome = target.getOwn() ? own : remote;
                report.putOutcomes(target.getInbound(), !full && quickChecksPass ? ProbeOutcome.PASSED : outcome);
                fullProbes += full ? 1 : 0;
                probesInLastRound++;
            }
            agent.say(FromAgent.newBuilder().setProbes(report));
        }
        agent.received.clear();
        agent.beat(1);
    }
}
