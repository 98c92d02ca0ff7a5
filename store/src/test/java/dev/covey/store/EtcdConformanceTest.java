package dev.covey.store;

import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreConformance;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.WatchConformance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** The store's conformance suites on three voters and a learner, which all tests share. */
class EtcdConformanceTest {

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster = new TestCluster(root, Duration.ofSeconds(10)).withMasters("b", "c");
        cluster.add("d", StoreConfig.Mode.MASTER).start();
        cluster.admit("d");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void deleteAllRows() {
        cluster.active().view().list("").stream()
                .map(row -> StoreTestDsl.delete(row.key()))
                .gather(Gatherers.windowFixed(1000))
                .forEach(rows -> StoreTestDsl.done(cluster.active(), rows.toArray(RowMutation[]::new)));
    }

    private static List<Store> standbys() {
        return Stream.of("b", "c", "d")
                .<Store>map(node -> cluster.member(node).store())
                .toList();
    }

    @Nested
    class Rows extends StoreConformance {
        @Override
        protected Store store() {
            return cluster.active();
        }

        @Override
        protected List<Store> others() {
            return standbys();
        }
    }

    @Nested
    class Watching extends WatchConformance {
        @Override
        protected Store store() {
            return cluster.active();
        }

        @Override
        protected List<Store> others() {
            return standbys();
        }
    }
}
