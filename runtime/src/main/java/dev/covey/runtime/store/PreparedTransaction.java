package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Translates a transaction on rows into one on keys, for implementations of {@link Store}.
 *
 * @param claim the leader's claim under which the submitting master is active
 * @param keys the key space that this master has applied so far
 */
public record PreparedTransaction(StoreTransaction transaction, LeaderClaim claim, KeySpace keys) {

    /** Beyond this size the database accepts only transactions that delete something. */
    private static final long QUOTA_BYTES = 2L << 30;

    /** Returns the outcome if it is known without the database. Otherwise submit {@link #txn}. */
    public Optional<CommitOutcome> earlyOutcome() {
        return earlier(keys).or(() -> refusal().map(CommitOutcome.Refused::new));
    }

    private Optional<CommitOutcome> earlier(KeySpace at) {
        Set<RequestId> ids = transaction.requests().keySet();
        return ids.stream()
                .flatMap(id -> RequestLog.outcome(at, id).stream())
                .findFirst()
                .map(known -> ids.size() == 1
                        ? known
                        : new CommitOutcome.Refused(new StoreRefusal.Conflict(Optional.empty())));
    }

    private Optional<StoreRefusal> refusal() {
        if (transaction.epoch() != null && !claim.epoch().equals(transaction.epoch())) {
            return Optional.of(new StoreRefusal.StaleEpoch(Optional.of(claim.epoch())));
        }
        int count =
                Math.max(transaction.conditions().size(), transaction.changes().size());
        if (count > StoreTransaction.MAX_CHANGES) {
            return Optional.of(new StoreRefusal.TooMany(count));
        }
        Set<Bytes> seen = new HashSet<>();
        long bytes = 0;
        for (RowMutation mutation : transaction.changes()) {
            Bytes key = Bytes.of(mutation.key());
            if (key.isEmpty() || key.compareTo(KeySpaceView.RESERVED) >= 0 || !seen.add(key)) {
                return Optional.of(new StoreRefusal.Malformed(mutation.key()));
            }
            bytes += key.length() + (mutation instanceof RowMutation.Put put ? put.value().length : 0L);
        }
        if (bytes > StoreTransaction.MAX_BYTES) {
            return Optional.of(new StoreRefusal.TooLarge(bytes));
        }
        return keys.heapBytes() + bytes > QUOTA_BYTES
                        && transaction.changes().stream().noneMatch(RowMutation.Delete.class::isInstance)
                ? Optional.of(new StoreRefusal.NoSpace(keys.heapBytes(), QUOTA_BYTES))
                : Optional.empty();
    }

    /** Returns what the database is to execute. */
    public KvTransaction txn() {
        List<KvTransaction.Compare> compares = new ArrayList<>();
        compares.add(new KvTransaction.ModifiedAt(LeaderClaim.KEY, claim.revision()));
        transaction.conditions().forEach(condition -> compares.addAll(compares(condition)));
        List<KvTransaction.Write> writes = new ArrayList<>(writes(keys, transaction.changes()));
        if (!writes.isEmpty() && !transaction.requests().isEmpty()) {
            compares.addAll(RequestLog.stillNew(keys, transaction.requests().keySet()));
            transaction.requests().forEach((id, subject) -> writes.add(RequestLog.remember(id, subject)));
        }
        return new KvTransaction(compares, writes);
    }

    /** Returns the writes that make these changes to the keys and mark their prefixes. */
    public static List<KvTransaction.Write> writes(KeySpace before, List<RowMutation> changes) {
        StoreView view = new KeySpaceView(before);
        List<KvTransaction.Write> writes = new ArrayList<>();
        Set<Bytes> markers = new LinkedHashSet<>();
        for (RowMutation mutation : changes) {
            Bytes value = mutation instanceof RowMutation.Put put ? Bytes.wrap(put.valueIn(view)) : null;
            writes.add(new KvTransaction.Write(Bytes.of(mutation.key()), value));
            markers.add(PrefixMarkers.markerOf(mutation.key()));
        }
        markers.forEach(marker -> writes.add(new KvTransaction.Write(marker, Bytes.EMPTY)));
        return writes;
    }

    static List<KvTransaction.Compare> compares(CommitCondition condition) {
        return switch (condition) {
            case CommitCondition.RowAt(String key, long revision) ->
                List.of(new KvTransaction.ModifiedAt(Bytes.of(key), revision));
            case CommitCondition.PrefixUnchanged(String prefix, long since) -> PrefixMarkers.unchanged(prefix, since);
        };
    }

    /**
     * Says why a compare of {@link #txn} failed, which etcd does not report.
     *
     * @param after the keys at the revision of the failure, or later
     */
    public CommitOutcome explainFailure(KeySpace after) {
        Optional<CommitOutcome> earlier = earlier(after);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Optional<LeaderClaim> current = LeaderClaim.of(after);
        if (!current.equals(Optional.of(claim))) {
            return transaction.epoch() == null
                    ? new CommitOutcome.NotLeader(current.map(LeaderClaim::node))
                    : new CommitOutcome.Refused(new StoreRefusal.StaleEpoch(current.map(LeaderClaim::epoch)));
        }
        StoreView view = new KeySpaceView(after);
        return new CommitOutcome.Refused(new StoreRefusal.Conflict(
                transaction.conditions().stream().filter(c -> !view.holds(c)).findFirst()));
    }
}
