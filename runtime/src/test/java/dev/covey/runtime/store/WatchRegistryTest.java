package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watches whose consumers run when the test says so. */
class WatchRegistryTest {

    private KeySpace keys = KeySpace.EMPTY;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final WatchRegistry registry = new WatchRegistry(() -> keys, tasks::add);
    private final RecordingWatcher watcher = new RecordingWatcher();

    /** The history holds about a thousand of these writes. */
    private void apply(String key, int times) {
        var write = new KvTransaction.Write(Bytes.of(key), Bytes.wrap(new byte[16 << 10]));
        for (int i = 0; i < times; i++) {
            keys = keys.apply(List.of(write));
            registry.advancedFrom(keys.revision() - 1);
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void watch(long after) {
        registry.open(KeyRange.prefix(Bytes.of("a")), after, watcher);
        runTasks();
    }

    @Test
    void aWatchThatFallsBehindTheHistoryEnds() {
        watch(0);
        apply("a", 900);
        runTasks();
        assertThat(watcher.revisions()).hasSize(900).isSorted();
        apply("a", 2000);
        runTasks();
        assertThat(watcher.batches()).hasSize(901).endsWith(new WatchBatch.Compacted(keys.floor()));
        assertThat(registry.size()).isZero();
    }

    @Test
    void aWatchEndsWhenTheMirrorIsReloaded() {
        watch(0);
        keys = KeySpace.of(9, List.of());
        registry.advancedFrom(1);
        runTasks();
        assertThat(watcher.batches()).containsExactly(new WatchBatch.Compacted(9));
    }

    @Test
    void unwatchedChangesWakeNoWatcherAndCountAsDelivered() {
        watch(0);
        apply("b", 2000);
        assertThat(tasks).isEmpty();
        apply("a", 1);
        runTasks();
        assertThat(watcher.revisions()).containsExactly(keys.revision());
    }

    @Test
    void aWatchFromAFutureRevisionWaitsForIt() {
        apply("a", 3);
        watch(6);
        apply("a", 2);
        runTasks();
        assertThat(watcher.batches()).isEmpty();
        apply("a", 1);
        runTasks();
        assertThat(watcher.revisions()).containsExactly(7L);
    }
}
