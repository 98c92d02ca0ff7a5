package dev.covey.runtime.store;

import static org.awaitility.Awaitility.await;

import dev.covey.runtime.keyspace.KeySpaceCommit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A watcher that keeps what it is told. */
public final class RecordingWatcher implements Consumer<WatchBatch> {

    private final List<WatchBatch> batches = new ArrayList<>();

    @Override
    public synchronized void accept(WatchBatch batch) {
        batches.add(batch);
    }

    /** Everything so far. */
    public synchronized List<WatchBatch> batches() {
        return List.copyOf(batches);
    }

    /** The commits so far. */
    public List<KeySpaceCommit> commits() {
        return batches().stream()
                .filter(WatchBatch.Changes.class::isInstance)
                .map(batch -> ((WatchBatch.Changes) batch).commit())
                .toList();
    }

    /** The revisions of the commits so far. */
    public List<Long> revisions() {
        return commits().stream().map(KeySpaceCommit::revision).toList();
    }

    /** Waits until what was told last is as wanted. */
    public void awaitLast(Predicate<WatchBatch> wanted) {
        await().atMost(Duration.ofSeconds(60))
                .until(this::batches, seen -> !seen.isEmpty() && wanted.test(seen.getLast()));
    }

    /** Waits until a revision was told. */
    public void awaitRevision(long revision) {
        awaitLast(batch -> batch instanceof WatchBatch.Changes c && c.revision() >= revision);
    }
}
