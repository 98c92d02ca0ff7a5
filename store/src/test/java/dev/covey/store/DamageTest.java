package dev.covey.store;

import static dev.covey.runtime.store.StoreTestDsl.text;
import static dev.covey.store.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories that are copied, rolled back or corrupt, and what can be read from survivors. */
class DamageTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** A row that is stored without encryption, so that a test can find its value in the file. */
    private static final String PLAIN = "k/1";

    private static final String FLIP = "LC_ALL=C sed -i s/precious/precioux/g etcd/member/snap/db";

    @TempDir
    Path root;

    private static void inDirectory(TestMember member, String command) {
        assertThat(TestCluster.shell("cd " + member.directory.root() + " && " + command))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FLIP,
                // This changes the row's key.
                "LC_ALL=C sed -i s,k/1,k/2,g etcd/member/snap/db",
                "rm -r ./*",
                "truncate -s 9000 etcd/member/snap/db",
                "head -c 9000 /dev/urandom >etcd/member/snap/db"
            })
    void aDamagedMinorityIsReplacedAndLosesNothing(String damage) {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            TestMember c = cluster.member("c");
            cluster.write(PLAIN, "precious");
            StoreView _ = cluster.confirmed("c");
            c.stop();
            inDirectory(c, damage);
            c.start();
            cluster.awaitRemoval("c");
            cluster.promote("c");
            assertThat(text(cluster.confirmed("c"), PLAIN)).isEqualTo("precious");
        }
    }

    @Test
    void aRolledBackMemberDoesNotVoteAndComesBackAsALearner() throws IOException {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            TestMember c = cluster.member("c");
            c.stop();
            inDirectory(c, "cp -a . ../old");
            cluster.write("k", "0");
            QuorumView then = cluster.active().quorum().view();
            long old = then.term() + then.committed() + 1;
            c.start();
            cluster.write("k", "1");
            Path notes = cluster.member("b").directory.root().resolve("member.json");
            until(
                    "b has noted the progress of c",
                    () -> Json.read(Files.readAllBytes(notes), MemberRecord.Content.class).peers().stream()
                            .anyMatch(peer -> peer.node().equals("c") && peer.value() > old));
            cluster.member("b").stop();
            cluster.write("k", "only on a and c");
            cluster.member("a").stop();
            c.stop();
            inDirectory(c, "rm -r ./* && cp -a ../old/. .");

            // These two are a majority, and neither has the last write.
            cluster.member("b").start();
            c.start();
            until("c is refused", () -> c.store().failure().orElse("").contains("outdated copy"));

            cluster.member("a").start();
            cluster.awaitRemoval("c");
            cluster.admit("c");
            assertThat(text(cluster.confirmed("c"), "k")).isEqualTo("only on a and c");
        }
    }

    @Test
    void aSecondCopyEndsAndLeavesTheOriginalAlone() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT).withMasters("b", "c")) {
            TestMember c = cluster.member("c");
            TestMember copy = cluster.add("c", StoreConfig.Mode.MASTER);
            c.stop();
            inDirectory(c, "cp -a . " + copy.directory.root());
            c.start();
            copy.start();
            cluster.write("k", "1");
            assertThat(StoreTestDsl.get(copy.store().ended()).code()).isEqualTo("duplicate_member");
            assertThat(text(copy.store().view(), "k")).isEmpty();
            assertThat(text(cluster.confirmed("c"), "k")).isEqualTo("1");
        }
    }

    @Test
    void theOnlyCopyRefusesToServeDamagedRows() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT)) {
            TestMember a = cluster.member("a");
            cluster.write(PLAIN, "precious");
            a.stop();
            a.mode = StoreConfig.Mode.ONLY_MASTER;
            inDirectory(a, FLIP);
            assertThatThrownBy(a::start).hasMessageContainingAll("'k/1'", "checksum", "backup restore");

            a.stop();
            inDirectory(a, "rm -r ./*");
            assertThatThrownBy(a::start).hasMessageContaining("missing");
        }
    }

    @Test
    void everyKindOfMemberCanBeReadOfflineWithAllWritesItAcknowledged() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(5)).withMasters("b", "removed")) {
            cluster.add("learner", StoreConfig.Mode.MASTER).start();
            cluster.write("k", "1");
            cluster.admit("learner");
            List.of("learner", "removed").forEach(cluster::confirmed);
            cluster.member("learner").stop();
            cluster.change(quorum -> quorum.remove("removed"));
            long before = cluster.active().view().revision();
            cluster.write("k", "2");
            for (String node : List.of("b", "a", "removed")) {
                cluster.member(node).stopJava();
                cluster.member(node).signalEtcd("KILL");
            }

            inDirectory(cluster.member("learner"), "truncate -s 10 etcd/member/wal/*.wal");

            Map.of("a", "2", "b", "2", "learner", "1", "removed", "1").forEach((node, value) -> {
                KeySpace keys = new OfflineStore(TestMember.PROGRAM, node, cluster.keys)
                        .read(cluster.member(node).directory.root(), before)
                        .keys();
                assertThat(text(new KeySpaceView(keys), "k")).as(node).isEqualTo(value);
                assertThat(keys.floor()).isEqualTo(before);
            });
        }
    }

    @Test
    void aRestoredDatabaseGrowsAgainWithTheSameRevisionsEverywhere() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(5))) {
            TestMember a = cluster.member("a");
            cluster.write("k", "1");
            KeySpace next = StoreIncarnation.next(a.store().view().keys(), 2);
            a.stop();
            new OfflineStore(TestMember.PROGRAM, "a", cluster.keys)
                    .create(a.directory.root(), next, DiskRows.NONE, IdGenerator.secure());
            a.start();
            StoreView view = cluster.withMasters("b").confirmed("b");
            assertThat(view.incarnation()).isEqualTo(2);
            assertThat(view.list("k")).hasSize(1);
            assertThat(view.list("")).isEqualTo(a.store().view().list(""));
        }
    }

    @Test
    void aLearnerDoesNotDivergeFromAVoterThatWasRolledBackUnnoticed() {
        try (TestCluster cluster = new TestCluster(root, TIMEOUT)) {
            TestMember a = cluster.member("a");
            TestMember b = cluster.add("b", StoreConfig.Mode.MASTER).start();
            cluster.admit("b");
            a.stop();
            inDirectory(a, "cp -a . ../old");
            a.start();
            cluster.write("only-before", "1");
            StoreView _ = cluster.confirmed("b");
            b.stop();
            a.stop();
            inDirectory(a, "rm -r ./* && cp -a ../old/. .");
            a.start();
            long seen = new MemberRecord(b.directory.root(), TIMEOUT).watermark();
            until("a has passed its old watermark", () -> {
                cluster.write("after", "1");
                return new MemberRecord(a.directory.root(), TIMEOUT).watermark() > seen + 30;
            });

            b.start();

            until("b has what a has", () -> {
                cluster.change(quorum -> quorum.addLearner("b"));
                return b.store().view().list("").equals(a.store().view().list(""));
            });
        }
    }
}
