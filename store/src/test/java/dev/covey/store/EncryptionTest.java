package dev.covey.store;

import static dev.covey.runtime.store.StoreTestDsl.text;
import static dev.covey.store.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.pki.seal.SealKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyEvent;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import dev.covey.runtime.store.KeySpaceView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What root on a witness can do with its etcd, and the rotation of the key. Each step uses the same cluster. */
class EncryptionTest {

    private static final IdGenerator IDS = IdGenerator.secure();

    @TempDir
    Path root;

    @Test
    void aWitnessNeitherReadsNorForgesRowsEvenWithARetiredKey() throws IOException {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(2))) {
            cluster.add("b", StoreConfig.Mode.MASTER).start();
            TestMember witness = cluster.add("w", StoreConfig.Mode.WITNESS).start();
            cluster.promote("b", "w");
            cluster.write("r/token/1", "precious");
            cluster.write("k/1", "a public key");
            cluster.write("z/a/1", "precious");

            assertThat(text(cluster.confirmed("w"), "k/1")).isEqualTo("a public key");
            assertThat(cluster.confirmed("w").list("r/token/")).isEmpty();
            assertThat(TestCluster.shell("grep -rq 'a public key' " + witness.directory.root()))
                    .isTrue();
            assertThat(TestCluster.shell("grep -rq precious " + root)).isFalse();

            try (RawEtcd etcd = new RawEtcd(witness.directory)) {
                byte[] genuine = etcd.get("r/token/1");
                assertThat(cluster.active().forgeries()).isEmpty();
                forge(cluster, etcd, "r/token/2", "{}".getBytes(StandardCharsets.UTF_8));
                forge(cluster, etcd, "r/token/2", genuine);
                forge(cluster, etcd, "r/token/2", RawEtcd.withChecksum("r/token/2", genuine));
                forge(cluster, etcd, "k/2", RawEtcd.withChecksum("k/2", etcd.get("k/1")));
                until(
                        "the last is reported",
                        () -> cluster.active().forgeries().orElse("").contains("'k/2', 4 since"));
                cluster.write("r/token/2", "by a master");
                etcd.put("z/a/2", RawEtcd.withChecksum("z/a/2", genuine));
                byte[] diskRow = etcd.get("z/a/1");

                rotate(cluster);
                assertThat(Arrays.copyOf(etcd.get("r/token/1"), 4)).isNotEqualTo(Arrays.copyOf(genuine, 4));
                cluster.member("b").stop();
                cluster.member("b").start();
                assertThat(text(cluster.confirmed("b"), "r/token/1")).isEqualTo("precious");
                forge(cluster, etcd, "r/token/1", genuine);
                assertThat(Arrays.copyOf(etcd.get("z/a/1"), 4)).isNotEqualTo(Arrays.copyOf(diskRow, 4));
                for (String master : List.of("a", "b")) {
                    assertThat(cluster.confirmed(master).list(DiskRows.PREFIX)).isEmpty();
                    assertThat(cluster.member(master).store().readDisk(cluster.confirmed(master), DiskRows.KEYS))
                            .map(row -> row.value().utf8())
                            .containsExactly("precious");
                }
            }
            assertThat(cluster.voters()).containsExactlyInAnyOrder("a", "b", "w");
        }
    }

    private static void forge(TestCluster cluster, RawEtcd etcd, String key, byte[] value) {
        long before = cluster.active().view().revision();
        etcd.put(key, value);
        until(key + " is deleted", () -> etcd.get(key).length == 0);
        for (String master : List.of("a", "b")) {
            cluster.confirmed(master);
            KeySpace keys = cluster.member(master).store().view().keys();
            assertThat(keys.commitsAfter(Math.max(before, keys.floor()), KeyRange.all(), 100))
                    .flatExtracting(KeySpaceCommit::events)
                    .noneMatch(event -> event.kind() == KeyEvent.Kind.PUT
                            && event.key().utf8().equals(key));
        }
    }

    private static void rotate(TestCluster cluster) {
        SealKeys.SealKey next = SealKeys.SealKey.generate(IDS::secret);
        TestMember a = cluster.member("a");
        TestMember b = cluster.member("b");
        cluster.change(quorum -> quorum.transferLeadership("a"));
        a.keys = a.keys.with(next);
        until("b asks for the keys", b.store()::areKeysOutdated);
        b.keys = a.keys;
        a.keys = a.keys.encryptingWith(next);
        b.keys = a.keys;
        until("a knows that b has them", () -> a.store().hasSameKeys("b"));
        a.keys = a.keys.retiredAt(a.store().reencrypt());
        b.keys = a.keys;
    }

    @Test
    void aMasterThatLacksTheKeyDeletesNothing() {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(1))) {
            TestMember a = cluster.member("a");
            cluster.write("r/token/1", "precious");
            a.stop();
            a.keys = SealKeys.generate(IDS::secret);
            a.start();
            assertThat(a.store().damage().orElseThrow()).contains("a key that this master does not have");
            a.stop();
            KeySpace keys = new OfflineStore(TestMember.PROGRAM, "a", cluster.keys)
                    .read(a.directory.root())
                    .keys();
            assertThat(text(new KeySpaceView(keys), "r/token/1")).isEqualTo("precious");
        }
    }
}
