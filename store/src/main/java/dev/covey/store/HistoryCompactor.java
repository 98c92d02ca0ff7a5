package dev.covey.store;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.RequestLog;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounds the request log and etcd's history, on the leader. Blocks; for one thread. */
final class HistoryCompactor {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryCompactor.class);
    private static final int REMEMBERED_REQUESTS = 65_536;
    private static final int PRUNE_BATCH = 4_096;

    /** In revisions, each of which may hold a hundred requests. */
    private static final int PRUNE_INTERVAL = 64;

    /** A compaction reads every key, so it waits until the database has grown by a quarter, and by this much. */
    private static final long MIN_GROWTH_BYTES = 8 << 20;

    /** Old versions of disk rows hardly fill the mirror's history, so a quiet cluster would keep them for months. */
    static final Duration MAX_AGE = Duration.ofHours(6);

    private final LocalMember local;
    private final Clock clock;
    private long prunedAt;
    private long compactedAt;
    private long smallestBytes;

    /** The revision at {@link #markedAt}, and the one that was marked before it. */
    private long marked;

    private long aged;
    private long markedAt;

    HistoryCompactor(LocalMember local, Clock clock) {
        this.local = local;
        this.clock = clock;
        this.markedAt = clock.nanos();
    }

    void step() {
        try {
            if (local.leads()) {
                pruneRequests();
                compactHistory();
            }
        } catch (CompletionException e) {
            LOG.debug("compaction will be tried again", e);
        }
    }

    private void pruneRequests() {
        while (local.mirror.keys().revision() - prunedAt >= PRUNE_INTERVAL) {
            KeySpace keys = local.mirror.keys();
            Optional<KvTransaction> prune = RequestLog.prune(keys, REMEMBERED_REQUESTS, PRUNE_BATCH);
            if (prune.isEmpty()) {
                prunedAt = keys.revision();
            } else {
                local.mirror
                        .reach(local.client.txn(prune.get()).join().getHeader().getRevision())
                        .join();
            }
        }
    }

    /** etcd keeps the mirror's history, unless that is old, so its size is bounded at any write rate. */
    private void compactHistory() {
        if (clock.since(markedAt).compareTo(MAX_AGE) >= 0) {
            aged = marked;
            marked = local.mirror.keys().revision();
            markedAt = clock.nanos();
        }
        long bytes = local.client.status().join().getDbSizeInUse();
        long floor = Math.max(local.mirror.keys().floor(), aged);
        smallestBytes = Math.min(smallestBytes, bytes);
        if (bytes - smallestBytes > Math.max(MIN_GROWTH_BYTES, smallestBytes / 4) && floor > compactedAt) {
            smallestBytes = bytes;
            compactedAt = floor;
            local.client.compact(floor).join();
        }
    }
}
