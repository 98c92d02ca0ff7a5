package dev.covey.store;

import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.UnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the active master, deletes forged rows and encrypts rows with a new key. Thread-safe; methods block. */
final class RowMaintenance {

    private static final Logger LOG = LoggerFactory.getLogger(RowMaintenance.class);
    private static final int BATCH_ROWS = 200;
    private static final int MAX_QUOTED_CHARS = 80;

    /** The store's own rows begin here. Their revisions have a meaning, and they hold no secrets. */
    private static final Bytes RESERVED = Bytes.of("~");

    private final LocalMember local;
    private final LeadershipTracker leadership;
    private volatile Optional<String> forgeries = Optional.empty();

    /** Only the thread that deletes forged rows uses it. */
    private long deleted;

    RowMaintenance(LocalMember local, LeadershipTracker leadership) {
        this.local = local;
        this.leadership = leadership;
    }

    Optional<String> forgeries() {
        return forgeries;
    }

    /** Readers never see forged rows, but they would keep a master from creating a row with the same key. */
    void deleteForged() {
        List<KeyValue> forged =
                leadership.claim().isPresent() ? local.mirror.keys().unreadable(BATCH_ROWS) : List.of();
        if (forged.isEmpty()) {
            return;
        }
        String key = forged.getFirst().key().utf8().replaceAll("[^!-~]", "?");
        String quoted = key.substring(0, Math.min(key.length(), MAX_QUOTED_CHARS));
        LOG.error("deleting {} forged rows, such as '{}'", forged.size(), quoted);
        try {
            if (replace(forged, row -> new KvTransaction.Write(row.key(), null))) {
                // The count changes the text, so that each further attempt is reported too.
                deleted += forged.size();
                forgeries = Optional.of(
                        "It has deleted rows such as '%s', %d since it started, which were written without the masters' key."
                                .formatted(quoted, deleted));
            }
        } catch (UnavailableException e) {
            LOG.debug("deleting forged rows will be tried again", e);
        }
    }

    long reencrypt() {
        local.client.earlierWrites().join();
        long switched = confirmedRevision();
        rewrite(
                new KeyRange(KeyRange.all().key(), RESERVED),
                switched,
                rest -> local.mirror.keys().list(rest, BATCH_ROWS));
        rewrite(DiskRows.KEYS, switched, this::firstDiskRows);
        return confirmedRevision();
    }

    private List<KeyValue> firstDiskRows(KeyRange range) {
        try {
            return local.client
                    .diskRows(local.mirror.keys().revision(), range)
                    .limit(DiskRows.PAGE_ROWS)
                    .toList();
        } catch (ProblemException e) {
            throw new UnavailableException("the local database is down");
        }
    }

    private void rewrite(KeyRange range, long switched, Function<KeyRange, List<KeyValue>> firstRows) {
        for (Bytes from = range.key(); ; ) {
            List<KeyValue> batch = fitting(firstRows.apply(new KeyRange(from, range.end())));
            if (batch.isEmpty()) {
                return;
            }
            List<KeyValue> old =
                    batch.stream().filter(row -> row.modRevision() <= switched).toList();
            if (old.isEmpty() || replace(old, row -> new KvTransaction.Write(row.key(), row.value()))) {
                from = Bytes.of(batch.getLast().key().utf8() + '\0');
            }
        }
    }

    private static List<KeyValue> fitting(List<KeyValue> rows) {
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            bytes += (long) rows.get(i).key().length() + rows.get(i).value().length();
            if (i > 0 && bytes > StoreTransaction.MAX_BYTES) {
                return rows.subList(0, i);
            }
        }
        return rows;
    }

    private long confirmedRevision() {
        try {
            leadership.confirm().toCompletableFuture().join();
            return local.mirror.keys().revision();
        } catch (CompletionException e) {
            throw new UnavailableException("this master is not the active one");
        }
    }

    /** Replaces rows unless one of them has changed, and returns whether it did, once the mirror shows that. */
    private boolean replace(List<KeyValue> rows, Function<KeyValue, KvTransaction.Write> write) {
        LeaderClaim claim =
                leadership.claim().orElseThrow(() -> new UnavailableException("this master is not the active one"));
        List<KvTransaction.Compare> compares = new ArrayList<>();
        compares.add(new KvTransaction.ModifiedAt(LeaderClaim.KEY, claim.revision()));
        rows.forEach(row -> compares.add(new KvTransaction.ModifiedAt(row.key(), row.modRevision())));
        try {
            var response = local.client
                    .txn(new KvTransaction(compares, rows.stream().map(write).toList()))
                    .join();
            local.mirror.reach(response.getHeader().getRevision()).join();
            return response.getSucceeded();
        } catch (CompletionException e) {
            throw new UnavailableException("the database does not accept writes");
        }
    }
}
