package dev.covey.store;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.RequestLog;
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

    private static final long GROWTH_BYTES = 8 << 20;

    private final LocalMember local;
    private long prunedAt;
    private long compactedAt;
    private long smallestBytes;

    HistoryCompactor(LocalMember local) {
        this.local = local;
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

    /** etcd keeps the history that the mirror keeps, so its size is bounded at any write rate. */
    private void compactHistory() {
        long bytes = local.client.status().join().getDbSizeInUse();
        long floor = local.mirror.keys().floor();
        smallestBytes = Math.min(smallestBytes, bytes);
        if (bytes - smallestBytes > GROWTH_BYTES && floor > compactedAt) {
            smallestBytes = bytes;
            compactedAt = floor;
            local.client.compact(floor).join();
        }
    }
}
