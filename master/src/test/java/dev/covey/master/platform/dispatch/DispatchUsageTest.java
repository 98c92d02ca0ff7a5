package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.cluster.notifications.AlarmReceiver;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.master.vpn.history.TrafficHistory;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportedAccount;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster.MessageCase;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.Uplink;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UserBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DispatchUsageTest {
    private static final Duration FLUSH = Duration.ofSeconds(11);

    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent registered(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    private long counted(long user) {
        UsageCounter counter = UsageCounter.of(bench.store.view(), user);
        if (!counter.equals(UsageCounter.ZERO)) {
            var history = new TrafficHistory(bench.store, bench.clock)
                    .read(new Resources(bench.store.view()), 2, Optional.of(user), Optional.empty());
            assertThat(history.users()).as("the history agrees").containsEntry(user, UsageCounter.ZERO.plus(counter));
        }
        return counter.weighted();
    }

    @Test
    void batchesAreSummedAndCommittedTogetherAndThenAcknowledged() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 100).usage("e1", 2, 1, 50);
        bench.settle();
        assertThat(counted(1)).isZero();
        long before = bench.store.view().revision();

        agent.beat(1);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(150);
        assertThat(bench.store.view().revision()).isEqualTo(before + 1);
        assertThat(agent.received.getLast().getUsage().getCommitted().getSeq()).isEqualTo(2);
        assertThat(UsageMark.of(bench.store.view(), "w1").bytes()).isEqualTo(150);
    }

    @Test
    void anImportedSecretReachesOnlyItsRouteAndIsCountedAndCutWithItsUser() {
        bench.seed.route("a").route("b").inbound("i1", "w1", "a").inbound("i2", "w2", "b");
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        FakeAgent other = registered("w2");
        var secrets = new ImportedAccount.Part(
                Optional.of(ResourceSeeder.sealed(
                        "[{\"protocol\": \"trojan\", \"secret\": \"hush\", \"routes\": [\"a\"]}]")),
                1,
                0);
        var account = new ImportedAccount("p", "7", 0, 0, "", secrets, secrets).withoutLink();
        bench.seed.change(VpnKinds.USER, "u", user -> user.withImported(Optional.of(account)));
        bench.settle();
        assertThat(agent.items.toString()).contains("hush");
        assertThat(other.items.toString()).doesNotContain("hush");

        agent.usage("e1", 1, AccountNumbers.imported(1, 0), 100).usage("e1", 2, 1, 50);
        live(agent, 11);
        assertThat(counted(1)).isEqualTo(150);
        assertThat(bench.store.view().get("x/panel/p/secret/1")).isPresent();

        bench.status("u", UserStatus.State.LIMITED);
        bench.settle();
        assertThat(agent.items).containsOnlyKeys("inbound/i1");
        bench.status("u", UserStatus.State.ACTIVE);
        bench.settle();
        assertThat(agent.items.toString()).contains("hush");
        bench.seed.change(VpnKinds.USER, "u", user -> user.withImported(Optional.of(account.withoutSecrets())));
        bench.settle();
        assertThat(agent.items).containsOnlyKeys("inbound/i1", "user/1");
        assertThat(agent.gaps).isZero();
    }

    /** Lets time pass with heartbeats, so that the session lasts. */
    private void live(FakeAgent agent, int seconds) {
        for (int second = 0; second < seconds; second++) {
            agent.beat(second + 1);
            bench.pass(Duration.ofSeconds(1));
        }
    }

    private List<String> alarms() {
        return new Resources(bench.store.view())
                .list(CoreKinds.EVENT).stream()
                        .filter(event -> event.spec().reason().equals("usage_implausible"))
                        .map(event -> event.spec().text())
                        .toList();
    }

    @Test
    void trafficThatAWorkerCannotHaveServedIsRejectedWithAnAlarm() {
        bench.seed.route("a").route("b").inbound("i1", "w1", "a");
        bench.activeUser("here", 1, "a").activeUser("elsewhere", 2, "b");
        FakeAgent agent = registered("w1");
        live(agent, 70);
        agent.usage("e1", 1, 1, 30_000_000_000_000L).usage("e1", 2, 2, 100).usage("e1", 3, 1, 7);
        live(agent, 11);

        assertThat(List.of(counted(1), counted(2))).containsExactly(7L, 0L);
        assertThat(alarms())
                .hasSize(2)
                .allMatch(text -> text.contains("'w1'"))
                .anyMatch(text -> text.contains("30 TB"));
        assertThat(String.join(" ", AlarmReceiver.textsFor(bench.store.view()))).contains(alarms());
        assertThat(UsageMark.of(bench.store.view(), "w1").seq()).isEqualTo(3);
    }

    @Test
    void aWorkerThatWasAwayReportsItsBacklogAlsoForUsersWhoHaveLeftIt() {
        bench.seed.route("a").route("b").route("c").inbound("i1", "w1", "a").inbound("i2", "w1", "c");
        bench.activeUser("moved", 1, "a").activeUser("of-a-deleted-inbound", 2, "c");
        live(registered("w1"), 70);
        bench.seed.change(VpnKinds.USER, "moved", _ -> ResourceSeeder.userSpec(1, 0, Optional.empty(), "b"));
        bench.seed.delete(VpnKinds.INBOUND, "i2");
        bench.pass(Duration.ofMinutes(30));
        FakeAgent back = registered("w1").usage("e1", 1, 1, 2_000_000_000_000L).usage("e1", 2, 2, 5);
        live(back, 11);

        assertThat(List.of(counted(1), counted(2))).containsExactly(2_000_000_000_000L, 5L);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void anOwnersTrafficIncludesUsersWhoWereDeleted() {
        bench.activeUser("u", 1);
        bench.seed.change(
                VpnKinds.USER, "u", user -> user.withSettings(user.settings().withOwner("rita")));
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 100).usage("e1", 1, 1, 100).beat(1);
        bench.pass(FLUSH);
        agent.usage("e1", 2, 1, 20).beat(2);
        bench.settle().seed.delete(VpnKinds.USER, "u");
        bench.settle();
        agent.usage("e1", 3, 1, 3).beat(3);
        bench.pass(FLUSH).pass(FLUSH);

        assertThat(OwnedUsers.of(bench.store.view(), "rita").trafficBytes())
                .as("committed, pending and late")
                .isEqualTo(123);
        assertThat(bench.store.view().get(UsageCounter.row(1))).isEmpty();
    }

    @Test
    void aBatchThatIsSentTwiceIsCountedOnce() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 100).usage("e1", 1, 1, 100);
        bench.pass(FLUSH);
        agent.usage("e1", 1, 1, 100);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(100);
        assertThat(agent.count(MessageCase.USAGE)).isGreaterThanOrEqualTo(2);
    }

    @Test
    void aResumedSessionContinuesAfterTheLastCommittedBatch() {
        bench.activeUser("u", 1);
        registered("w1").usage("e1", 1, 1, 100);
        bench.pass(FLUSH);
        FakeAgent again = registered("w1");

        assertThat(again.received.getFirst().getWelcome().getCommitted(0).getSeq())
                .isEqualTo(1);
        again.usage("e1", 1, 1, 100).usage("e1", 2, 1, 7);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(107);
    }

    @Test
    void usageThatADeadMasterDidNotCommitIsCountedByTheNext() {
        bench.activeUser("u", 1);
        registered("w1").usage("e1", 1, 1, 100);
        bench.settle();
        bench.cluster.elect("m1");
        bench.dispatch = bench.start();
        FakeAgent again = registered("w1");
        assertThat(again.received.getFirst().getWelcome().getCommittedCount()).isZero();
        again.usage("e1", 1, 1, 100);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(100);
    }

    @Test
    void aCommitOfUnknownOutcomeIsCountedOnceWhetherItHappenedOrNot() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.cluster.loseAnswers(1);
        agent.usage("e1", 1, 1, 100);
        bench.pass(FLUSH);
        assertThat(counted(1)).isEqualTo(100);
        assertThat(agent.received.getLast().getUsage().getCommitted().getSeq()).isEqualTo(1);

        bench.cluster.hold();
        agent.usage("e1", 2, 1, 1);
        bench.pass(FLUSH);
        bench.cluster.dropPending();
        bench.cluster.release();
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(101);
    }

    @Test
    void aCommitThatSucceedsAfterItsTimeoutIsNotCountedTwice() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.cluster.hold();
        agent.usage("e1", 1, 1, 100);
        bench.pass(FLUSH);
        bench.cluster.expire("m1");
        bench.pass(Duration.ofSeconds(2));
        bench.cluster.release();
        agent.usage("e1", 2, 1, 10);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(110);
    }

    @Test
    void usageIsKeptWhenAKeyRotationRewritesTheMark() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 100);
        live(agent, 11);
        agent.usage("e1", 2, 1, 50);
        var rewrite = UsageMark.of(bench.store.view(), "w1").put("w1");
        var _ = bench.store.commit(StoreTransaction.of(List.of(), List.of(rewrite), "test", "rotation"));
        live(agent, 12);

        assertThat(counted(1)).isEqualTo(150);
    }

    @Test
    void aLostWriteIsRetriedWithBackoff() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.cluster.hold();
        agent.usage("e1", 1, 1, 100);
        int attempts = 0;
        for (int i = 0; i < 120; i++) {
            bench.pass(Duration.ofMillis(500));
            attempts += bench.cluster.pendingCount();
            bench.cluster.dropPending();
        }

        assertThat(attempts).isBetween(5, 20);
        assertThat(counted(1)).isZero();
    }

    @Test
    void usageThatCrossesALimitIsCommittedAtOnce() {
        bench.seed.create("u", ResourceSeeder.userSpec(1, 1000, Optional.empty()));
        bench.status("u", UserStatus.State.ACTIVE);
        FakeAgent agent = registered("w1");
        FakeAgent other = registered("w2");
        agent.usage("e1", 1, 1, 600);
        bench.settle();
        assertThat(counted(1)).isZero();

        other.usage("e9", 1, 1, 400);
        bench.settle();

        assertThat(counted(1)).isEqualTo(1000);
    }

    @Test
    void aResetWaitsForTheTrafficThatCameBeforeIt() {
        bench.activeUser("u", 1).seed.inbound("in", "w1", "");
        FakeAgent agent = registered("w1");
        List<Long> countedAtReset = new ArrayList<>();
        agent.usage("e1", 1, 1, 100);

        bench.usage.then(() -> countedAtReset.add(counted(1)));
        bench.pass(Duration.ofSeconds(1));
        agent.usage("e1", 2, 1, 20);
        bench.pass(Duration.ofSeconds(1));

        assertThat(countedAtReset).containsExactly(120L);
    }

    @Test
    void usageIsWeightedByNodeAndRawBytesAreKept() {
        bench.activeUser("u", 1);
        bench.seed.change(
                CoreKinds.NODE,
                "w1",
                n -> new NodeSpec(
                        n.roles(),
                        n.zone(),
                        n.links(),
                        n.publicAddress(),
                        n.ports(),
                        n.keyPin(),
                        n.availability(),
                        1500));
        registered("w1").usage("e1", 1, 1, 1001);
        bench.pass(FLUSH);

        UsageCounter counter = UsageCounter.of(bench.store.view(), 1);
        assertThat(UsageCounter.ZERO.plus(counter)).isEqualTo(new UsageCounter(0, 1001, 1501));
        assertThat(counter.last()).map(UsageCounter.LastTraffic::node).contains("w1");
    }

    @Test
    void batchesAfterAGapAreCountedAndTheGapIsReported() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 10).usage("e1", 5, 1, 10).usage("e2", 1, 1, 10);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(30);
        assertThat(bench.store.view().list("r/event/")).hasSize(1);
    }

    @Test
    void aLateBatchOfAnEarlierCoreEpochIsIgnored() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 10).usage("e2", 1, 1, 10).usage("e1", 2, 1, 10);
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(20);
        assertThat(registered("w1").received.getFirst().getWelcome().getCommittedList())
                .extracting(m -> m.getCoreEpoch() + " " + m.getSeq())
                .containsExactly("e1 1", "e2 1");
    }

    @Test
    void nineHundredUsersAreCountedInOneRevision() {
        UsageBatch.Builder batch = UsageBatch.newBuilder().setCoreEpoch("e1").setSeq(1);
        for (int n = 1; n <= 900; n++) {
            bench.seed.user("u" + n, n);
            batch.addBytes(UserBytes.newBuilder().setNumber(n).setUp(n));
        }
        registered("w1").say(FromAgent.newBuilder().setUsage(batch));
        bench.settle();
        long before = bench.store.view().revision();
        bench.pass(FLUSH);

        assertThat(counted(900)).isEqualTo(900);
        assertThat(counted(1)).isEqualTo(1);
        assertThat(bench.store.view().revision()).isEqualTo(before + 1);
    }

    @Test
    void usageTooLargeForOneRequestIsCommittedBatchByBatch() {
        for (int n = 1; n <= 3000; n++) {
            bench.seed.user("u" + n, n);
        }
        FakeAgent one = registered("w1");
        FakeAgent two = registered("w2");
        for (int from = 1; from <= 3000; from += 1000) {
            one.say(batch(from / 1000 + 1, from));
            two.say(batch(from / 1000 + 1, from));
            bench.settle();
        }
        bench.pass(FLUSH);

        assertThat(counted(1)).isEqualTo(2);
        assertThat(counted(3000)).isEqualTo(2);
        assertThat(one.received.getLast().getUsage().getCommitted().getSeq()).isEqualTo(3);
        assertThat(two.received.getLast().getUsage().getCommitted().getSeq()).isEqualTo(3);
    }

    private static FromAgent.Builder batch(int seq, int from) {
        UsageBatch.Builder batch = UsageBatch.newBuilder().setCoreEpoch("e1").setSeq(seq);
        for (int n = from; n < from + 1000; n++) {
            batch.addBytes(UserBytes.newBuilder().setNumber(n).setUp(1));
        }
        return FromAgent.newBuilder().setUsage(batch);
    }

    @Test
    void manyUsersDeletedAtOnceDoNotKeepTheOthersFromBeingCounted() {
        for (int from = 1; from <= 3000; from += 100) {
            TransactionBuilder builder = new TransactionBuilder(bench.store.view());
            for (int n = from; n < from + 100; n++) {
                builder.put(UsageCounter.row(n), Json.utf8("{}"));
            }
            bench.seed.commit(builder);
        }
        bench.activeUser("u", 3001);
        registered("w1").usage("e1", 1, 3001, 10);
        bench.pass(FLUSH);

        assertThat(counted(3001)).isEqualTo(10);
        assertThat(bench.store.view().list(UsageCounter.PREFIX)).hasSize(1);
    }

    @Test
    void aUsersCounterIsDeletedWithTheUser() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        agent.usage("e1", 1, 1, 10);
        bench.pass(FLUSH);
        agent.usage("e1", 2, 1, 10);
        bench.settle();
        bench.seed.delete(VpnKinds.USER, "u");
        bench.pass(FLUSH.multipliedBy(2));

        assertThat(bench.store.view().get("c/1")).isEmpty();
    }

    @Test
    void countersOfUsersDeletedBetweenLeaderTermsAreRemoved() {
        bench.activeUser("u", 1);
        registered("w1").usage("e1", 1, 1, 10);
        bench.pass(FLUSH);
        bench.dispatch.stop();
        bench.settle();
        bench.seed.delete(VpnKinds.USER, "u");
        bench.cluster.elect("m1");
        bench.dispatch = bench.start();
        bench.pass(Duration.ofSeconds(1));

        assertThat(bench.store.view().get("c/1")).isEmpty();
        assertThat(bench.store.view().list("s/" + VpnKinds.USER.word() + "/")).isEmpty();
        assertThat(Instant.EPOCH).isBefore(bench.clock.instant());
    }

    @Test
    void aBatchWithAnInvalidCoreEpochIsRefused() {
        FakeAgent nameless = registered("w1").usage("", 1, 1, 10);
        FakeAgent hostile = registered("w2").usage("e".repeat(1 << 20), 1, 1, 10);
        bench.settle();

        assertThat(nameless.refusals()).containsExactly("malformed");
        assertThat(hostile.refusals()).containsExactly("malformed");
    }

    @Test
    void anOverlongBatchIsRefused() {
        FakeAgent agent = registered("w1");
        UsageBatch.Builder batch = UsageBatch.newBuilder().setCoreEpoch("e1").setSeq(1);
        for (int n = 0; n <= 1_000; n++) {
            batch.addBytes(UserBytes.newBuilder().setNumber(1));
        }
        agent.say(FromAgent.newBuilder().setUsage(batch));
        bench.settle();

        assertThat(agent.refusals()).containsExactly("malformed");
    }

    @Test
    void aHeartbeatCarriesTheCountersOfTheUplink() {
        var uplink = Uplink.newBuilder()
                .setBoot(7)
                .setName("eth0")
                .setReceivedBytes(-1)
                .setSentBytes(20);
        var heartbeat =
                Heartbeat.newBuilder().setSeq(1).setMetrics(Metrics.newBuilder().setUplink(uplink));
        registered("w1").say(FromAgent.newBuilder().setHeartbeat(heartbeat));

        assertThat(bench.settle().telemetry.uplink("w1")).contains(new UplinkCounters(7, "eth0", 0, 20));
    }
}
