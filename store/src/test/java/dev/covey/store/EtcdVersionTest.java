package dev.covey.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.DatabaseVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd keeps the minor version that the feature level allows, whichever version its program has. */
class EtcdVersionTest {

    @TempDir
    Path root;

    @Test
    void theFilesKeepTheOlderVersionUntilTheRowAllowsTheNewerOne() throws IOException {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(1))) {
            TestMember a = cluster.member("a");
            cluster.write("k", "1");
            String own = Files.readString(a.directory.data().resolve("covey-version"))
                    .strip();
            String older = "3." + (Integer.parseInt(own.substring(2)) - 1);
            cluster.write(DatabaseVersion.ROW, older);
            KeySpace backup = a.store().view().keys();
            a.stop();
            new OfflineStore(TestMember.PROGRAM, "a", cluster.keys)
                    .create(a.directory.root(), backup, DiskRows.NONE, IdGenerator.secure());
            a.start();
            cluster.withMasters("b", "c");
            a.signalEtcd("KILL");
            cluster.write("k", "2");

            awaitVersion(cluster, older);
            cluster.write(DatabaseVersion.ROW, own);
            awaitVersion(cluster, own);

            assertThat(cluster.confirmed("c").get("k").orElseThrow().value())
                    .asString()
                    .isEqualTo("2");
        }
    }

    private static void awaitVersion(TestCluster cluster, String version) {
        TestCluster.until(
                "all members' files have version " + version,
                () -> Stream.of("a", "b", "c").map(cluster::member).allMatch(member -> hasVersion(member, version)));
    }

    /** Asks etcd itself, as its peers do. */
    private static boolean hasVersion(TestMember member, String version) {
        String ask =
                "cd %s && curl -s -m 5 --unix-socket peer http://etcd/version".formatted(member.directory.sockets());
        return TestCluster.shell(ask + " | grep -q 'etcdcluster...%1$s.0...storage...%1$s.0'".formatted(version));
    }
}
