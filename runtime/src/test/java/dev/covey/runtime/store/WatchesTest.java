package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.kv.Bytes;
import dev.covey.kv.KeyRange;
import dev.covey.kv.KeySpace;
import dev.covey.kv.KvTransaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watches whose consumers run when the test says so. */
class WatchesTest {

    private KeySpace keys = KeySpace.EMPTY;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Watches watches = new Watches(() -> keys, tasks::add);
    private final Recorder recorder = new Recorder();

    /** The history holds about a thousand of these writes. */
    private void apply(String key, int times) {
        var write = new KvTransaction.Write(Bytes.of(key), Bytes.wrap(new byte[16 << 10]));
        for (int i = 0; i < times; i++) {
            keys = keys.apply(List.of(write));
            watches.advancedFrom(keys.revision() - 1);
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void watch(long after) {
        watches.open(KeyRange.prefix(Bytes.of("a")), after, recorder);
        runTasks();
    }

    @Test
    void aWatchThatFallsBehindTheHistoryEnds() {
        watch(0);
        apply("a", 900);
        runTasks();
        assertThat(recorder.revisions()).hasSize(900).isSorted();
        apply("a", 2000);
        runTasks();
        assertThat(recorder.batches()).hasSize(901).endsWith(new Batch.Compacted(keys.floor()));
        assertThat(watches.size()).isZero();
    }

    @Test
    void aWatchEndsWhenTheMirrorIsLoadedAnew() {
        watch(0);
        keys = KeySpace.of(9, List.of());
        watches.advancedFrom(1);
        runTasks();
        assertThat(recorder.batches()).containsExactly(new Batch.Compacted(9));
    }

    @Test
    void whatTouchesNothingWatchedWakesNobodyAndCountsAsDelivered() {
        watch(0);
        apply("b", 2000);
        assertThat(tasks).isEmpty();
        apply("a", 1);
        runTasks();
        assertThat(recorder.revisions()).containsExactly(keys.revision());
    }

    @Test
    void aWatchBehindAnUnseenRevisionWaitsForIt() {
        apply("a", 3);
        watch(6);
        apply("a", 2);
        runTasks();
        assertThat(recorder.batches()).isEmpty();
        apply("a", 1);
        runTasks();
        assertThat(recorder.revisions()).containsExactly(7L);
    }
}
