package dev.covey.runtime.store;

import static dev.covey.runtime.store.StoreTestDsl.delete;
import static dev.covey.runtime.store.StoreTestDsl.done;
import static dev.covey.runtime.store.StoreTestDsl.get;
import static dev.covey.runtime.store.StoreTestDsl.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.keyspace.KeyEvent;
import dev.covey.runtime.keyspace.KeySpace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the watches of a store keep: ordered, unique, reliable, atomic, resumable and bookmarkable, in the words of
 * etcd's API guarantees. Each test begins with a store that has no rows.
 */
public abstract class WatchConformance {

    /** The store of an active leader over an empty database. The same one within a test. */
    protected abstract Store store();

    /** The stores of the other members, if there are any. */
    protected List<Store> others() {
        return List.of();
    }

    private List<Store> members() {
        List<Store> members = new ArrayList<>(others());
        members.add(store());
        return members;
    }

    private final RecordingWatcher watcher = new RecordingWatcher();
    private long start;

    @BeforeEach
    void noteTheRevision() {
        start = store().view().revision();
    }

    @Test
    void everyMemberDeliversEveryRevisionOnceAndInOrder() {
        List<RecordingWatcher> recorders = new ArrayList<>();
        for (Store member : members()) {
            RecordingWatcher each = new RecordingWatcher();
            recorders.add(each);
            member.watch(start, "", each);
        }
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            revisions.add(done(store(), put("k" + i % 7, Integer.toString(i))));
        }
        for (RecordingWatcher each : recorders) {
            each.awaitRevision(revisions.getLast());
            assertThat(each.revisions()).isEqualTo(revisions);
        }
    }

    @Test
    void theChangesOfATransactionAreDeliveredTogether() {
        store().watch(start, "w/", watcher);
        done(store(), put("w/a", "1"));
        long last = done(store(), put("w/b", "1"), delete("w/a"), put("x", "1"));
        watcher.awaitRevision(last);
        WatchBatch.Changes changes = (WatchBatch.Changes) watcher.batches().getLast();
        assertThat(changes.rows()).extracting(RowChange::key).containsExactly("w/b", "w/a");
        RowChange made = changes.rows().getFirst();
        RowChange deleted = changes.rows().getLast();
        assertThat(made.row()).isPresent();
        assertThat(made.previous()).isEmpty();
        assertThat(deleted.row()).isEmpty();
        assertThat(deleted.previous().orElseThrow().value()).isEqualTo(new byte[] {'1'});
    }

    @Test
    void onlyChangesUnderTheWatchedPrefixAreDelivered() {
        store().watch(start, "w/", watcher);

        done(store(), put("v/a", "1"));
        long first = done(store(), put("w/a", "1"));

        done(store(), put("w0", "1"));
        long last = done(store(), delete("w/a"));
        watcher.awaitRevision(last);
        assertThat(watcher.revisions()).containsExactly(first, last);
    }

    @Test
    void aWatchResumesFromAnyRevision() {
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            revisions.add(done(store(), put("a", Integer.toString(i))));
        }
        store().watch(revisions.get(9), "a", watcher);
        revisions.add(done(store(), put("a", "last")));
        watcher.awaitRevision(revisions.getLast());
        assertThat(watcher.revisions()).isEqualTo(revisions.subList(10, 21));
    }

    @Test
    void aListAndAWatchFromItsRevisionMissNothing() {
        done(store(), put("a", "1"));
        StoreView view = store().view();
        long next = done(store(), put("a", "2"));
        store().watch(view.revision(), "", watcher);
        watcher.awaitRevision(next);
        assertThat(watcher.revisions()).containsExactly(next);
    }

    @Test
    void aBookmarkComesAfterEverythingBeforeIt() {
        StoreWatch watch = store().watch(start, "a", watcher);
        long first = done(store(), put("a", "1"));
        long second = done(store(), put("b", "1"));
        watch.requestBookmark();
        watcher.awaitLast(batch -> batch instanceof WatchBatch.Bookmark);
        assertThat(watcher.revisions()).containsExactly(first);
        assertThat(((WatchBatch.Bookmark) watcher.batches().getLast()).revision())
                .isGreaterThanOrEqualTo(second);
    }

    @Test
    void aWatchFromACompactedRevisionReportsTheCompaction() {
        for (int i = 0; i <= KeySpace.MAX_HISTORY_BYTES >> 20; i++) {
            done(store(), new RowMutation.Put("a", StoreTestDsl.bytes(1 << 20)));
        }
        long floor = store().view().keys().floor();
        store().watch(floor - 1, "a", watcher);
        watcher.awaitLast(batch -> true);
        assertThat(watcher.batches()).containsExactly(new WatchBatch.Compacted(floor));

        RecordingWatcher sound = new RecordingWatcher();
        store().watch(floor, "a", sound);
        sound.awaitRevision(store().view().revision());
        assertThat(sound.revisions()).startsWith(floor + 1);
    }

    @Test
    void aClosedWatchDeliversNothing() {
        StoreWatch watch = store().watch(start, "", watcher);
        watcher.awaitRevision(done(store(), put("a", "1")));
        watch.close();
        done(store(), put("a", "2"));
        RecordingWatcher later = new RecordingWatcher();
        store().watch(start, "", later);
        later.awaitRevision(store().view().revision());
        assertThat(watcher.revisions()).hasSize(1);
    }

    @Test
    void concurrentWritesAreDeliveredWithoutGapsOrDuplicates() throws InterruptedException {
        store().watch(start, "", watcher);
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            String key = "k" + i;
            writers.add(Thread.startVirtualThread(() -> write(key)));
        }
        for (Thread writer : writers) {
            writer.join();
        }
        watcher.awaitRevision(get(store().confirmedView()).revision());
        List<Long> revisions = watcher.revisions();
        assertThat(revisions).hasSize(8 * 25).isSorted().doesNotHaveDuplicates();
        assertThat(watcher.commits().stream().flatMap(commit -> commit.events().stream()))
                .extracting(KeyEvent::kind)
                .containsOnly(KeyEvent.Kind.PUT);
    }

    private void write(String key) {
        for (int i = 0; i < 25; i++) {
            done(store(), put(key, Integer.toString(i)));
        }
    }
}
