package dev.covey.master.cluster.watch;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A bounded queue that passes row changes from the store's thread to a watch stream. If it overflows, the consumer must
 * resync.
 */
final class RowChangeQueue implements AutoCloseable {

    private static final int CAPACITY = 10_000;
    private static final int MAX_AT_ONCE = 2_000;

    /** Covers all rows that affect resources: counters, specs, statuses and usage marks. */
    private static final KeyRange WATCHED = new KeyRange(Bytes.of("c/"), Bytes.of("v"));

    /**
     * A batch of changes.
     *
     * @param revision the revision up to which it is complete
     * @param broken true if changes were lost and the consumer must resync
     */
    record ChangeBatch(List<RowChange> rows, long revision, boolean broken) {}

    private record Piece(long revision, List<RowChange> rows) {}

    private final BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(CAPACITY);
    private final StoreWatch watch;
    private volatile boolean broken;
    private long seen;

    /** Starts watching after the given revision. */
    RowChangeQueue(Store store, long after) {
        this.seen = after;
        this.watch = store.watch(WATCHED, after, this::delivered);
    }

    private void delivered(WatchBatch batch) {
        switch (batch) {
            case WatchBatch.Changes changes -> {
                if (!pieces.offer(new Piece(changes.revision(), changes.rows()))) {
                    broken = true;
                }
            }
            case WatchBatch.Bookmark _ -> {}
            case WatchBatch.CutOff _, WatchBatch.Compacted _ -> broken = true;
        }
    }

    /** Waits for changes, up to the given timeout. */
    ChangeBatch take(Duration longest) throws InterruptedException {
        List<RowChange> rows = new ArrayList<>();
        Piece piece = pieces.poll(longest.toNanos(), TimeUnit.NANOSECONDS);
        while (piece != null) {
            rows.addAll(piece.rows());
            seen = piece.revision();
            piece = rows.size() < MAX_AT_ONCE ? pieces.poll() : null;
        }
        return new ChangeBatch(rows, seen, broken);
    }

    @Override
    public void close() {
        watch.close();
    }
}
