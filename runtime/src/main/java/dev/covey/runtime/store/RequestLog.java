package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Remembers applied requests as rows, so that a repeated request is applied once (decision 5). */
public final class RequestLog {

    private static final String PREFIX = "~request/";

    /** Holds the revision up to which requests are forgotten, even by the {@link RequestDigests}. */
    private static final Bytes FLOOR = Bytes.of("~request-floor");

    private RequestLog() {}

    private static Bytes key(RequestId id) {
        return Bytes.of(PREFIX + id.caller().length() + "/" + id.caller() + "/" + id.id());
    }

    /** A row's value is this, followed by the subject. */
    private static String fingerprint(RequestId id) {
        return Long.toHexString(id.fingerprint()) + " ";
    }

    /** Returns the subject that was stored with an applied request; empty if there is none. */
    public static String subject(KeySpace keys, RequestId id) {
        KeyValue row = keys.get(key(id));
        return row == null ? "" : row.value().utf8().split(" ", 2)[1];
    }

    /** Returns a request's outcome; empty if it has certainly not been applied. */
    static Optional<CommitOutcome> outcome(KeySpace keys, RequestId id) {
        KeyValue row = keys.get(key(id));
        if (row != null) {
            return Optional.of(
                    row.value().utf8().startsWith(fingerprint(id))
                            ? new CommitOutcome.Done(row.modRevision(), true)
                            : new CommitOutcome.Refused(new StoreRefusal.RequestIdReused(id)));
        }
        return id.since() < floor(keys) || RequestDigests.contains(keys, key(id))
                ? Optional.of(new CommitOutcome.Unknown())
                : Optional.empty();
    }

    /** Returns whether a request with this id was applied, and only that much is still known of it. */
    public static boolean hasOnlyDigest(KeySpace keys, RequestId id) {
        return RequestDigests.contains(keys, key(id));
    }

    private static long floor(KeySpace keys) {
        KeyValue row = keys.get(FLOOR);
        return row == null ? 0 : Long.parseLong(row.value().utf8());
    }

    /** Returns compares that hold while {@link #outcome} stays empty. */
    static List<KvTransaction.Compare> stillNew(KeySpace keys, Set<RequestId> ids) {
        List<KvTransaction.Compare> compares = new ArrayList<>(List.of(floorUnchanged(keys)));
        ids.forEach(id -> compares.add(new KvTransaction.ModifiedAt(key(id), 0)));
        return compares;
    }

    private static KvTransaction.Compare floorUnchanged(KeySpace keys) {
        return new KvTransaction.ModifiedAt(FLOOR, keys.modRevision(FLOOR));
    }

    static KvTransaction.Write remember(RequestId id, String subject) {
        return new KvTransaction.Write(key(id), Bytes.of(fingerprint(id) + subject));
    }

    /** Returns the writes that start a new incarnation's log at a revision, with the digests of the old one's ids. */
    static List<KvTransaction.Write> inherit(KeySpace old, long revision) {
        List<KvTransaction.Write> writes = new ArrayList<>();
        RequestDigests.rows(old).forEach(row -> writes.add(new KvTransaction.Write(row.key(), row.value())));
        writes.addAll(RequestDigests.add(old, old.list(KeyRange.prefix(Bytes.of(PREFIX)))));
        writes.add(forgetUpTo(revision));
        return writes;
    }

    private static KvTransaction.Write forgetUpTo(long revision) {
        return new KvTransaction.Write(FLOOR, Bytes.of(Long.toString(revision)));
    }

    /** Returns a transaction that reduces the oldest {@code batch} requests to digests if {@code keep} remain. */
    public static Optional<KvTransaction> prune(KeySpace keys, int keep, int batch) {
        List<KeyValue> rows = keys.list(KeyRange.prefix(Bytes.of(PREFIX)));
        if (rows.size() < keep + batch) {
            return Optional.empty();
        }
        List<KeyValue> oldest = rows.stream()
                .sorted(Comparator.comparingLong(KeyValue::modRevision))
                .limit(batch)
                .toList();
        List<KvTransaction.Write> writes = new ArrayList<>();
        oldest.forEach(row -> writes.add(new KvTransaction.Write(row.key(), null)));
        writes.addAll(RequestDigests.add(keys, oldest));
        List<KeyValue> digests = RequestDigests.rows(keys);
        long floor = floor(keys);
        for (KeyValue dropped : digests.subList(0, Math.max(0, digests.size() + 1 - RequestDigests.MAX_ROWS))) {
            writes.add(new KvTransaction.Write(dropped.key(), null));
            floor = Math.max(floor, dropped.modRevision());
        }
        // Even an unchanged floor is written, which fails the transactions that rest on the log before this one.
        writes.add(forgetUpTo(floor));
        return Optional.of(new KvTransaction(List.of(floorUnchanged(keys)), writes));
    }
}
