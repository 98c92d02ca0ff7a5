package dev.covey.store;

import static dev.covey.runtime.store.StoreTestDsl.text;
import static dev.covey.store.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.Epoch;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RecordingWatcher;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose processes end, and come back or do not. */
class RestartTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @TempDir
    Path root;

    @Test
    void etcdAndJavaSurviveEachOthersRestart() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT)) {
            TestMember a = cluster.member("a");
            cluster.write("k", "1");
            ProcessHandle etcd = a.etcd().orElseThrow();
            Epoch old = cluster.active().leadership().leadershipState().epoch().orElseThrow();

            a.stopJava();
            a.start();
            assertThat(StoreTestDsl.refused(
                            cluster.active(),
                            StoreTestDsl.change(StoreTestDsl.put("k", "late")).under(old)))
                    .isInstanceOf(StoreRefusal.StaleEpoch.class);
            assertThat(a.etcd()).contains(etcd);

            RecordingWatcher watcher = new RecordingWatcher();
            a.store().watch(a.store().view().revision(), "k", watcher);
            a.signalEtcd("KILL");
            cluster.write("k", "2");
            watcher.awaitRevision(a.store().view().get("k").orElseThrow().modRevision());
        }
    }

    @Test
    void aCrashedLeaderIsReplacedWithoutTheElectionTimeout() {
        Duration timeout = Duration.ofSeconds(30);
        try (TestCluster cluster = new TestCluster(root, timeout).withMasters("b", "c")) {
            cluster.write("k", "1");
            until("the standbys know each other", () -> hearsAll(cluster.member("b")) && hearsAll(cluster.member("c")));
            long since = Clock.system().nanos();
            cluster.member("a").stopJava();
            cluster.write("k", "2");
            assertThat(Clock.system().since(since)).isLessThan(timeout.minusSeconds(5));
        }
    }

    @Test
    void aFrozenLeaderIsReplacedBeforeRaftsOwnTimerEnds() {
        Duration timeout = Duration.ofSeconds(30);
        try (TestCluster cluster = new TestCluster(root, timeout).withMasters("b", "c")) {
            until("the standbys know each other", () -> hearsAll(cluster.member("b")) && hearsAll(cluster.member("c")));
            cluster.write("k", "1");
            cluster.member("a").signalEtcd("STOP");
            long since = Clock.system().nanos();
            try {
                until("a standby takes over", () -> cluster.claimants().size() == 2);
                assertThat(Clock.system().since(since)).isBetween(timeout.dividedBy(2), timeout);
            } finally {
                cluster.member("a").signalEtcd("CONT");
            }
        }
    }

    @Test
    void aMemberThatStartsWithoutQuorumServesStaleReadsOnly() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            cluster.write("k", "1");
            StoreView _ = cluster.confirmed("c");
            Stream.of("c", "b", "a").map(cluster::member).forEach(TestMember::stop);

            EtcdStore alone = cluster.member("c").start().store();

            assertThat(text(alone.view(), "k")).isEqualTo("1");
            assertThatThrownBy(() -> StoreTestDsl.get(alone.confirmedView())).isInstanceOf(UnavailableException.class);
            assertThat(StoreTestDsl.get(alone.commit(StoreTestDsl.change(StoreTestDsl.put("k", "2")))))
                    .isInstanceOf(CommitOutcome.NotLeader.class);
        }
    }

    @Test
    void aWitnessReplicatesWritesThatOnlyItHasAndNeverBecomesActive() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT)) {
            TestMember b = cluster.add("b", StoreConfig.Mode.MASTER).start();
            cluster.add("w", StoreConfig.Mode.WITNESS).start();
            cluster.promote("b", "w");
            b.stop();
            cluster.write("k", "without b");
            cluster.member("a").stop();
            b.start();
            assertThat(cluster.active()).isSameAs(b.store());
            assertThat(text(b.store().view(), "k")).isEqualTo("without b");
        }
    }

    @Test
    void aMemberFindsTheClusterAfterAllOthersWereReplaced() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            cluster.member("c").stop();
            cluster.withMasters("d", "e").change(quorum -> quorum.transferLeadership("d"));
            for (String old : List.of("a", "b")) {
                cluster.change(quorum -> quorum.remove(old));
                cluster.member(old).stop();
            }
            cluster.write("k", "1");
            cluster.member("c").start();
            assertThat(text(cluster.confirmed("c"), "k")).isEqualTo("1");
        }
    }

    @Test
    void theLastVoterFinishesARemovalThatTheOtherOneNeverAcknowledges() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(2)).withMasters("b")) {
            cluster.change(quorum -> quorum.transferLeadership("a"));
            cluster.member("b").stopJava();
            var _ = cluster.active().quorum().remove("b");
            cluster.write("k", "alone");
            assertThat(cluster.voters()).containsExactly("a");
        }
    }

    @Test
    void aChangeThatWouldLoseTheQuorumIsRefused() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(2)).withMasters("b", "c")) {
            QuorumMembership quorum = cluster.active().quorum();
            cluster.member("c").stop();
            until("c is missed", () -> !quorum.caughtUp("c"));
            assertThatThrownBy(() -> StoreTestDsl.get(quorum.remove("b"))).hasMessageContaining("only 1 of 2");
            assertThatThrownBy(() -> StoreTestDsl.get(quorum.remove("a"))).hasMessageContaining("Transfer");
            assertThatThrownBy(() -> StoreTestDsl.get(quorum.transferLeadership("c")))
                    .hasMessageContaining("caught up");
        }
    }

    @Test
    void allMembersApplyAnotherElectionTimeout() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            cluster.write(TestMember.TIMEOUT_ROW, "1500");
            for (String node : List.of("a", "b", "c")) {
                until(
                        node + " has restarted",
                        () -> cluster.member(node)
                                .etcd()
                                .flatMap(etcd -> etcd.info().commandLine())
                                .orElse("")
                                .contains("timeout=1500"));
            }
            cluster.write("k", "1");
        }
    }

    @Test
    void aLeaderWithAFullDiskStepsDownAndRecoversByItself() throws IOException {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT)) {
            TestMember b = cluster.add("b", StoreConfig.Mode.MASTER);
            Path disk = Files.createDirectories(b.directory.root());
            Assumptions.assumeTrue(
                    TestCluster.shell("mount -t tmpfs -o size=160m covey " + disk), "needs the right to mount");
            try {
                b.start();
                cluster.withMasters("c").promote("b");
                cluster.change(quorum -> quorum.transferLeadership("b"));
                TestCluster.shell("head -c 160m /dev/zero >" + disk + "/filler 2>/dev/null");
                for (int i = 0; i < 30 && b.etcd().isPresent(); i++) {
                    cluster.write("big", "x".repeat(1 << 20));
                }
                until("b says why", () -> b.store().failure().orElse("").contains("is full"));
                cluster.write("k", "without b");
                until(
                        "b can forward",
                        () -> b.store().leadership().leadershipState().leader().isPresent());

                Files.delete(disk.resolve("filler"));

                assertThat(text(cluster.confirmed("b"), "k")).isEqualTo("without b");
                assertThat(cluster.voters()).contains("b");
            } finally {
                b.stop();
                TestCluster.shell("umount -l " + disk);
            }
        }
    }

    @Test
    void theMirrorLoadsMoreThanOneMessageHolds() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(5))) {
            for (int i = 0; i < 17; i++) {
                cluster.write("big/" + i, "x".repeat(1 << 20));
            }
            cluster.member("a").stopJava();
            assertThat(cluster.member("a").start().store().view().list("big/")).hasSize(17);
        }
    }

    private static boolean hearsAll(TestMember member) {
        var voters = member.store().quorum().view().voters();
        return voters.stream().filter(voter -> voter.lastContact().isPresent()).count() == 3;
    }
}
