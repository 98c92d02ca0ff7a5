package dev.covey.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.time.FakeClock;
import dev.covey.store.etcd.EtcdClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class HistoryCompactorTest {

    @Test
    void requestIdsAndHistoryStayBounded(@TempDir Path root) {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(10));
                SocketDirectory sockets =
                        new SocketDirectory(cluster.member("a").directory.sockets());
                EtcdClient etcd = new EtcdClient(sockets, cluster.member("a").cipher(), () -> Duration.ofMinutes(1))) {
            EtcdStore store = cluster.active();
            long first = store.view().revision();
            IntStream.range(0, 70_000)
                    .mapToObj(i -> new RequestId("test", "" + i, 0, store.view().revision()))
                    .map(id -> store.commit(StoreTestDsl.change(StoreTestDsl.put("k", "x".repeat(400)))
                            .withId(id)))
                    .gather(Gatherers.windowFixed(200))
                    .forEach(batch -> batch.forEach(StoreTestDsl::get));

            TestCluster.until(
                    "the first request is forgotten",
                    () -> store.view()
                                    .outcomeOf(new RequestId("test", "0", 0, first))
                                    .orElseThrow()
                            instanceof CommitOutcome.Unknown);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThatThrownBy(() -> etcd.scan(first, _ -> {})).hasMessageContaining("compacted"));
        }
    }

    @Test
    void oldVersionsOfDiskRowsAreCompactedBeforeTheMirrorsHistoryIsFull(@TempDir Path root) {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(10))) {
            EtcdStore store = cluster.active();
            EtcdClient etcd = store.local.client;
            FakeClock clock = new FakeClock();
            HistoryCompactor compactor = new HistoryCompactor(store.local, clock);
            long first = store.view().revision();
            var rewrite = StoreTestDsl.change(StoreTestDsl.put("z/a/1", "x".repeat(250_000)));
            for (int round = 1; round <= 2; round++) {
                etcd.scan(first, _ -> {});
                IntStream.range(0, 40).forEach(_ -> StoreTestDsl.get(store.commit(rewrite)));
                long written = round * 40L * 250_000;
                TestCluster.until("etcd has grown", () -> etcd.status().join().getDbSizeInUse() > written);
                clock.advance(HistoryCompactor.MAX_AGE);
                compactor.step();
            }

            assertThatThrownBy(() -> etcd.scan(first, _ -> {})).hasMessageContaining("compacted");
            assertThat(store.view().keys().floor()).isLessThanOrEqualTo(first);
        }
    }
}
