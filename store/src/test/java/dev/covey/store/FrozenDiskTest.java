package dev.covey.store;

import static dev.covey.store.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The active member's file system is frozen while a client writes. */
class FrozenDiskTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    Path root;

    private final Clock clock = Clock.system();
    private volatile boolean writing = true;

    @Test
    void othersTakeOverAndTheThawedMemberCatchesUp() {
        run(2, _ -> Duration.ZERO);
    }

    /** Every fifth freeze outlasts the limits for an etcd that hangs or hears nothing from Covey. */
    @Test
    @Tag("long")
    void theClusterRecoversFromTwentyDiskFreezes() {
        run(20, round -> Duration.ofSeconds(round % 5 == 0 ? 60 : 3));
    }

    private void run(int rounds, IntFunction<Duration> frozenFor) {
        try {
            for (String node : NODES) {
                Assumptions.assumeTrue(
                        onDisk(node, "mkdir $d && mkfs.ext4 -q $d.img 256M && mount -o loop $d.img $d"),
                        "needs root and loop devices");
            }
            try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
                Thread load = Thread.ofPlatform().daemon().start(() -> write(cluster));
                try {
                    for (int round = 1; round <= rounds; round++) {
                        freeze(cluster, round, frozenFor.apply(round));
                    }
                } finally {
                    writing = false;
                    load.interrupt();
                }
            }
        } finally {
            NODES.forEach(node -> onDisk(node, "! mountpoint -q $d || umount -l $d"));
        }
    }

    private void freeze(TestCluster cluster, int round, Duration frozenFor) {
        String node = cluster.active().quorum().view().self();
        TestMember frozen = cluster.member(node);
        Optional<ProcessHandle> etcd = frozen.etcd();
        String value = String.valueOf(round);
        assertThat(onDisk(node, "fsfreeze --freeze $d")).isTrue();
        long since = clock.nanos();
        Duration outage;
        try {
            until(
                    "another member writes",
                    () -> cluster.claimants().stream()
                            .filter(store -> !store.equals(frozen.store()))
                            .anyMatch(store -> commits(store, "round", value)));
            outage = clock.since(since);
            until("the disk is named", () -> health(cluster, node) == MemberHealth.DISK_STALLED);
            assertThat(frozen.store().failure().orElseThrow()).contains("does not complete writes");
            TaskRunner.pause(Duration.ofNanos(
                    Math.max(0, frozenFor.minus(clock.since(since)).toNanos())));
        } finally {
            onDisk(node, "fsfreeze --unfreeze $d");
        }
        long thawedAt = clock.nanos();
        until("its vote counts again", () -> health(cluster, node) == MemberHealth.REACHABLE);
        assertThat(StoreTestDsl.text(frozen.store().view(), "round")).isEqualTo(value);
        StoreView _ = cluster.confirmed(node);
        assertThat(frozen.etcd()).as("etcd is not restarted").isEqualTo(etcd);
        System.out.printf(
                "round %d: others wrote after %d ms, %s served reads %d ms after the thaw, term" + " %d%n",
                round,
                outage.toMillis(),
                node,
                clock.since(thawedAt).toMillis(),
                cluster.active().quorum().view().term());
    }

    /** Reads before it writes, as the API does. A stuck read never gets as far as Raft's log. */
    private void write(TestCluster cluster) {
        for (int i = 0; writing; i++) {
            for (EtcdStore store : cluster.claimants()) {
                String key = "load/" + i % 100;
                var _ = store.confirmedView()
                        .thenCompose(_ -> store.commit(StoreTestDsl.change(StoreTestDsl.put(key, "x"))));
            }
            TaskRunner.pause(Duration.ofMillis(20));
        }
    }

    private static boolean commits(EtcdStore store, String key, String value) {
        return StoreTestDsl.get(store.commit(StoreTestDsl.change(StoreTestDsl.put(key, value))))
                instanceof CommitOutcome.Done;
    }

    private static MemberHealth health(TestCluster cluster, String node) {
        return cluster.active().quorum().view().member(node).orElseThrow().health();
    }

    private boolean onDisk(String node, String command) {
        return TestCluster.shell("d=" + root.resolve(node) + "; " + command);
    }
}
