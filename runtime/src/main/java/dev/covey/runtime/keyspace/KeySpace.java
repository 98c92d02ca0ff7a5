package dev.covey.runtime.keyspace;

import dev.covey.runtime.keyspace.tree.PersistentTree;
import dev.covey.runtime.keyspace.tree.TreeEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All keys at one revision, and the commits that led there. Immutable and thread-safe; successive instances share most
 * of their memory.
 *
 * <p>A key whose value is {@link KeyValue#UNREADABLE} counts as absent, except for {@link #modRevision} and the hashes.
 */
public final class KeySpace {

    /** A database that nobody has written to. It is at revision 1, as in etcd. */
    public static final KeySpace EMPTY = of(1, List.of());

    /** The history drops its oldest commits when it takes more heap than this. */
    public static final long MAX_HISTORY_BYTES = 16 << 20;

    private final long revision;
    private final PersistentTree<Bytes, KeyValue> index;
    private final Totals totals;
    private final History history;
    private final KindRevisions kinds;

    private record Totals(long bytes, long cost, long hash, long keyHash, int unreadable) {
        Totals plus(int sign, @Nullable KeyValue kv) {
            return kv == null
                    ? this
                    : new Totals(
                            bytes + sign * kv.heapBytes(),
                            cost + sign * RowCost.bytes(kv.key(), kv.value()),
                            hash + sign * kv.hash(),
                            keyHash + sign * kv.keyHash(),
                            unreadable + (kv.isReadable() ? 0 : sign));
        }
    }

    private record History(PersistentTree<Long, KeySpaceCommit> commits, long bytes) {
        History with(KeySpaceCommit commit) {
            TreeEditor<Long, KeySpaceCommit> next = commits.edit();
            next.put(commit.revision(), commit);
            long size = bytes + commit.heapBytes();
            while (size > MAX_HISTORY_BYTES && next.size() > 1) {
                long oldest = commit.revision() - next.size() + 1;
                size -= Objects.requireNonNull(next.get(oldest)).heapBytes();
                next.remove(oldest);
            }
            return new History(next.tree(), size);
        }
    }

    private KeySpace(
            long revision, PersistentTree<Bytes, KeyValue> index, Totals totals, History history, KindRevisions kinds) {
        this.revision = revision;
        this.index = index;
        this.totals = totals;
        this.history = history;
        this.kinds = kinds;
    }

    /** Returns a key space with these distinct keys and no history. */
    public static KeySpace of(long revision, List<KeyValue> keys) {
        TreeEditor<Bytes, KeyValue> index =
                PersistentTree.<Bytes, KeyValue>empty().edit();
        Totals totals = new Totals(0, 0, 0, 0, 0);
        for (KeyValue kv : keys) {
            index.put(kv.key(), kv);
            totals = totals.plus(1, kv);
        }
        return new KeySpace(
                revision, index.tree(), totals, new History(PersistentTree.empty(), 0), KindRevisions.at(revision));
    }

    /** Returns the revision of the last commit. */
    public long revision() {
        return revision;
    }

    /** Returns a revision after which no resource of a kind, such as {@code user}, was written, in constant time. */
    public long lastChange(String kind) {
        return kinds.of(kind);
    }

    /** Returns the revision after which the history holds every commit. */
    public long floor() {
        return revision - history.commits().size();
    }

    /** Estimates the heap that the keys take without their history. */
    public long heapBytes() {
        return totals.bytes();
    }

    /** Returns the sum of every row's {@link RowCost}, in constant time. */
    public long costBytes() {
        return totals.cost();
    }

    /** Returns a hash of the content, by which replicas at the same revision detect damage. */
    public long hash() {
        return totals.hash();
    }

    /** Like {@link #hash}, without the values, so that it is equal on a member that cannot read them. */
    public long keyHash() {
        return totals.keyHash();
    }

    /** Returns a key, or null if it does not exist. */
    public @Nullable KeyValue get(Bytes key) {
        return readable(index.get(key));
    }

    private static @Nullable KeyValue readable(@Nullable KeyValue kv) {
        return kv != null && kv.isReadable() ? kv : null;
    }

    /** Returns the first keys whose values are unreadable, in constant time if there is none. */
    public List<KeyValue> unreadable(int limit) {
        List<KeyValue> found = new ArrayList<>();
        if (totals.unreadable() > 0) {
            index.walk(Bytes.EMPTY, null, (_, kv) -> kv.isReadable() || (found.add(kv) && found.size() < limit));
        }
        return found;
    }

    /** Returns the keys of a range in order. */
    public List<KeyValue> list(KeyRange range) {
        return list(range, Integer.MAX_VALUE);
    }

    /** Returns the first keys of a range in order; the limit is at least 1. */
    public List<KeyValue> list(KeyRange range, int limit) {
        if (range.isSingle()) {
            KeyValue one = get(range.key());
            return one == null ? List.of() : List.of(one);
        }
        List<KeyValue> found = new ArrayList<>();
        index.walk(
                range.key(),
                range.isOpen() ? null : range.end(),
                (_, kv) -> !kv.isReadable() || (found.add(kv) && found.size() < limit));
        return found;
    }

    /**
     * Returns the commits after a revision, reduced to the events in a range. Stops after the commit that brings the
     * number of events to {@code enough}.
     *
     * @throws IllegalArgumentException if the revision is below the {@link #floor}
     */
    public List<KeySpaceCommit> commitsAfter(long after, KeyRange range, int enough) {
        if (after < floor()) {
            throw new IllegalArgumentException("Compacted: " + after + " < " + floor());
        }
        List<KeySpaceCommit> commits = new ArrayList<>();
        int[] found = {0};
        history.commits().walk(after + 1, null, (at, commit) -> {
            List<KeyEvent> events = commit.events().stream()
                    .filter(e -> range.contains(e.key()))
                    .toList();
            if (!events.isEmpty()) {
                commits.add(new KeySpaceCommit(at, events));
            }
            found[0] += events.size();
            return found[0] < enough;
        });
        return commits;
    }

    /** Evaluates a compare as etcd does. */
    public boolean holds(KvTransaction.Compare compare) {
        return switch (compare) {
            case KvTransaction.ModifiedAt(Bytes key, long at) -> modRevision(key) == at;
            case KvTransaction.NotModifiedAfter(KeyRange keys, long at) ->
                list(keys).stream().allMatch(kv -> kv.modRevision() <= at);
        };
    }

    /** Returns the revision that last wrote a key, or 0 if the key does not exist. */
    public long modRevision(Bytes key) {
        KeyValue kv = index.get(key);
        return kv == null ? 0 : kv.modRevision();
    }

    /** Returns the key space after a transaction, or empty if one of its compares fails. */
    public Optional<KeySpace> execute(KvTransaction transaction) {
        return transaction.compares().stream().allMatch(this::holds)
                ? Optional.of(apply(transaction.writes()))
                : Optional.empty();
    }

    /** Returns the same keys at the next revision, which changed only {@link DiskRows}. */
    public KeySpace skipRevision() {
        return new KeySpace(
                revision + 1, index, totals, history.with(new KeySpaceCommit(revision + 1, List.of())), kinds);
    }

    /** Applies writes as the next revision. As in etcd, deleting absent keys takes no revision. */
    public KeySpace apply(List<KvTransaction.Write> writes) {
        long at = revision + 1;
        TreeEditor<Bytes, KeyValue> next = index.edit();
        Totals sums = totals;
        List<KeyEvent> events = new ArrayList<>();
        boolean changed = false;
        for (KvTransaction.Write write : writes) {
            KeyValue old = next.get(write.key());
            Bytes value = write.value();
            KeyValue kv = null;
            if (value != null) {
                kv = old == null
                        ? new KeyValue(write.key(), value, at, at, 1)
                        : new KeyValue(old.key(), value, old.createRevision(), at, old.version() + 1);
                next.put(kv.key(), kv);
            } else if (old != null) {
                next.remove(old.key());
            }
            changed |= kv != null || old != null;
            sums = sums.plus(-1, old).plus(1, kv);
            KeyValue before = readable(old);
            if (kv != null && kv.isReadable()) {
                events.add(new KeyEvent(KeyEvent.Kind.PUT, kv, before));
            } else if (before != null) {
                events.add(new KeyEvent(KeyEvent.Kind.DELETE, KeyValue.deleted(before.key(), at), before));
            }
        }
        if (!changed) {
            return this;
        }
        return new KeySpace(
                at, next.tree(), sums, history.with(new KeySpaceCommit(at, events)), kinds.after(writes, at));
    }
}
