package dev.covey.master.platform.api;

import dev.covey.master.platform.api.ListSource.ListItem;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.access.ResellerVisible;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.task.TaskRunner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the views of a kind that has too many resources to build them for each list. A view is built again only when
 * {@link ViewInputs one of its inputs} has changed. Thread-safe; a call blocks while another one builds.
 */
public final class ViewIndex {

    /** What a view takes in the heap, generously. */
    private static final int ENTRY_BYTES = 1024;

    /** The rows and the index together may take this much of the heap. */
    private static final double HEAP_SHARE = 0.7;

    /** Bounds the views that a request must build first, and stays well within the store's history. */
    private static final int MAX_UNSEEN_CHANGES = 2000;

    /** The item is absent if it needs an unreadable row. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(KeyValue nameRow, @Nullable ListItem item, int[] inputs, Instant validUntil) {}

    /** All views at one moment, by name. */
    private record Snapshot(
            long revision, Set<Long> online, Instant at, Instant validUntil, List<Entry> entries, List<ListItem> items)
            implements ListSource {

        static final Snapshot NONE = new Snapshot(-1, Set.of(), Instant.MIN, Instant.MIN, List.of(), List.of());

        /** The order of the store's keys. */
        private static final Comparator<ListItem> BY_NAME = Comparator.comparing(item -> Bytes.of(item.position()));

        @Override
        public Stream<ListItem> after(Optional<String> position) {
            int found = position.map(this::search).orElse(-1);
            return items.subList(found < 0 ? -found - 1 : found + 1, items.size()).stream();
        }

        @Override
        public Stream<ListItem> at(String position) {
            int found = search(position);
            return found < 0 ? Stream.empty() : Stream.of(items.get(found));
        }

        private int search(String name) {
            return Collections.binarySearch(items, new ListItem(name, this), BY_NAME);
        }
    }

    private final Kind kind;
    private final Supplier<Resources> latest;
    private final LiveState live;
    private final long heapBytes;
    private final AtomicInteger unseenChanges = new AtomicInteger(MAX_UNSEEN_CHANGES);
    private final AtomicBoolean building = new AtomicBoolean();
    private volatile Snapshot snapshot = Snapshot.NONE;
    private volatile @Nullable StoreWatch watch;

    /** Creates an empty index. The kind's views must be {@link ResellerVisible}. */
    ViewIndex(Kind kind, Supplier<Resources> latest, LiveState live, long heapBytes) {
        this.kind = kind;
        this.latest = latest;
        this.live = live;
        this.heapBytes = heapBytes;
    }

    /**
     * Returns the views that a caller sees, as of the context's revision or a later one. Returns nothing if the heap
     * has no room for the index.
     */
    Optional<ListSource> source(ViewContext views, CommandActor actor) {
        return refresh().map(all -> {
            if (all.items().size() < all.entries().size()) {
                views.markIncomplete();
            }
            return actor.isReseller()
                    ? all.where(item -> ((ResellerVisible) item.view()).isVisibleTo(actor.owner()))
                    : all;
        });
    }

    /** Keeps the index nearly current while this master is the active one, until the result is run. */
    public Runnable follow(Store store, TaskRunner tasks) {
        watch = store.watch(KeyRange.all(), store.view().revision(), batch -> {
            if (!(batch instanceof WatchBatch.Changes(KeySpaceCommit commit))) {
                var _ = follow(store, tasks);
            } else if (!live.leadership().leadershipState().isActive()) {
                snapshot = Snapshot.NONE;
                unseenChanges.set(MAX_UNSEEN_CHANGES);
            } else if (unseenChanges.addAndGet(commit.events().size()) >= MAX_UNSEEN_CHANGES
                    && building.compareAndSet(false, true)) {
                tasks.executeHeavy(this::catchUp);
            }
        });
        return () -> Objects.requireNonNull(watch).close();
    }

    private void catchUp() {
        try {
            while (unseenChanges.get() >= MAX_UNSEEN_CHANGES
                    && live.leadership().leadershipState().isActive()) {
                var _ = refresh();
            }
        } finally {
            building.set(false);
        }
    }

    private synchronized Optional<Snapshot> refresh() {
        unseenChanges.set(0);
        Resources resources = latest.get();
        KeySpace keys = resources.view().keys();
        Set<Long> online = live.metrics().online();
        Instant now = live.time().instant();
        Snapshot old = snapshot;
        if (old.revision() < keys.floor() || old.revision() > keys.revision() || now.isBefore(old.at())) {
            old = Snapshot.NONE;
            snapshot = old; // Two whole indexes may not fit.
        }
        if (old.revision() == keys.revision() && old.online().equals(online) && now.isBefore(old.validUntil())) {
            return Optional.of(old);
        }
        List<KeyValue> names = keys.list(KeyRange.prefix(Bytes.of(Key.nameRow(kind, ""))));
        if (keys.costBytes() + (long) names.size() * ENTRY_BYTES > heapBytes * HEAP_SHARE) {
            snapshot = Snapshot.NONE;
            return Optional.empty();
        }
        Snapshot next = next(old, names, new ViewContext(resources, live), online, now);
        snapshot = next;
        return Optional.of(next);
    }

    private Snapshot next(Snapshot old, List<KeyValue> names, ViewContext views, Set<Long> online, Instant now) {
        KeySpace keys = views.resources().view().keys();
        IntPredicate changed = changes(old, keys, online);
        List<Entry> entries = new ArrayList<>(names.size());
        List<ListItem> items = new ArrayList<>(names.size());
        Instant validUntil = Instant.MAX;
        int at = 0;
        for (KeyValue name : names) {
            while (at < old.entries().size() && isBefore(old.entries().get(at).nameRow(), name)) {
                at++;
            }
            Entry known = at < old.entries().size() ? old.entries().get(at) : null;
            Entry entry = known != null && isSame(known.nameRow(), name) && isValid(known, changed, now)
                    ? known
                    : build(name, views, online, now);
            at += known != null && isSame(known.nameRow(), name) ? 1 : 0;
            entries.add(entry);
            ListItem item = entry.item();
            if (item != null) {
                items.add(item);
            }
            validUntil = entry.validUntil().isBefore(validUntil) ? entry.validUntil() : validUntil;
        }
        return new Snapshot(keys.revision(), online, now, validUntil, entries, items);
    }

    /** Successive key spaces share the rows that have not changed. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(KeyValue row, KeyValue other) {
        return row == other;
    }

    private static boolean isBefore(KeyValue row, KeyValue other) {
        return !isSame(row, other) && row.key().compareTo(other.key()) < 0;
    }

    private static boolean isValid(Entry entry, IntPredicate changed, Instant now) {
        for (int input : entry.inputs()) {
            if (changed.test(input)) {
                return false;
            }
        }
        return now.isBefore(entry.validUntil());
    }

    /** Returns a test for the hashes of the inputs that have changed since a snapshot. */
    private static IntPredicate changes(Snapshot old, KeySpace keys, Set<Long> online) {
        if (old.entries().isEmpty()) {
            return _ -> true;
        }
        Stream<String> rows = keys.commitsAfter(old.revision(), KeyRange.all(), Integer.MAX_VALUE).stream()
                .flatMap(commit -> commit.events().stream())
                .map(event -> event.key().utf8());
        Stream<String> connections = Stream.concat(online.stream(), old.online().stream())
                .filter(number -> online.contains(number) != old.online().contains(number))
                .map(ViewInputs::online);
        int[] hashes = Stream.concat(rows, connections)
                .mapToInt(String::hashCode)
                .sorted()
                .toArray();
        // Most inputs are unchanged, and one bit says so faster than a search.
        BitSet possible = new BitSet();
        IntStream.of(hashes).forEach(hash -> possible.set(Short.toUnsignedInt((short) hash)));
        return hash -> possible.get(Short.toUnsignedInt((short) hash)) && Arrays.binarySearch(hashes, hash) >= 0;
    }

    private Entry build(KeyValue nameRow, ViewContext views, Set<Long> online, Instant now) {
        ViewInputs inputs = new ViewInputs(views.resources().view(), now);
        ViewContext recording = views.recording(inputs, online);
        Optional<ListItem> item = recording
                .orOmit(() ->
                        recording.resources().get(new Key(kind, nameRow.value().utf8())))
                .flatMap(Optional::stream)
                .flatMap(resource -> recording.ifReadable(resource).map(view -> new ListItem(resource.name(), view)))
                .findFirst();
        // Its repair may touch other rows than those that were read.
        return new Entry(nameRow, item.orElse(null), inputs.hashes(), item.isPresent() ? inputs.validUntil() : now);
    }
}
