package dev.covey.runtime.store;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.KeySpace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Merges several transactions into one, and shows the rows as they will be after the merged transaction. Each
 * transaction can therefore build on the result of the previous ones. Unlike other views, this view is mutable, and is
 * for one thread at a time.
 */
public final class PendingChanges implements StoreView {

    /** The revision of a row that is not committed yet. */
    public static final long REVISION = Long.MAX_VALUE;

    private static final int MAX_REMEMBERED_READS = 4096;

    private final StoreView base;
    private final Set<CommitCondition> conditions = new LinkedHashSet<>();
    private final Map<String, RowMutation> changes = new LinkedHashMap<>();

    /** The checks of a command read the same few rows many times, and a search among all rows takes long. */
    private final Map<String, Optional<StoreRow>> reads = new HashMap<>();

    /** Changes get their cost only when it is asked for, which for most instances is never. */
    private final List<RowMutation> withoutCost = new ArrayList<>();

    private final Map<String, Long> growths = new HashMap<>();
    private long grownBytes;

    /** Starts without changes. */
    public PendingChanges(StoreView base) {
        this.base = base;
    }

    /** Returns whether a transaction with these conditions can follow the pending changes. */
    public boolean allows(List<CommitCondition> next) {
        return next.stream().allMatch(condition -> switch (condition) {
            case CommitCondition.RowAt(String key, long revision) ->
                !writes(key) || get(key).map(StoreRow::modRevision).orElse(0L) == revision;
            case CommitCondition.PrefixUnchanged(String _, long since) -> changes.isEmpty() || since >= revision();
        });
    }

    /** Adds a transaction that was built on this view and that it {@link #allows}. */
    public void add(List<CommitCondition> moreConditions, List<RowMutation> moreChanges) {
        for (CommitCondition condition : moreConditions) {
            if (!(condition instanceof CommitCondition.RowAt row && writes(row.key()))) {
                conditions.add(condition);
            }
        }
        moreChanges.forEach(change -> changes.put(change.key(), change));
        withoutCost.addAll(moreChanges);
    }

    /** Returns whether a row is put or deleted. */
    public boolean writes(String key) {
        return changes.containsKey(key);
    }

    /** Returns what must hold before the changes. */
    public Collection<CommitCondition> conditions() {
        return Collections.unmodifiableCollection(conditions);
    }

    /** Returns the last change of each row. */
    public Collection<RowMutation> changes() {
        return Collections.unmodifiableCollection(changes.values());
    }

    /** Returns the revision of the view that the changes are based on. */
    @Override
    public long revision() {
        return base.revision();
    }

    @Override
    public long costBytes() {
        for (RowMutation change : withoutCost) {
            long growth = base.growth(change);
            grownBytes += growth - Objects.requireNonNullElse(growths.put(change.key(), growth), 0L);
        }
        withoutCost.clear();
        return base.costBytes() + grownBytes;
    }

    @Override
    public long incarnation() {
        return base.incarnation();
    }

    @Override
    public Optional<StoreRow> get(String key) {
        return switch (changes.get(key)) {
            case null -> baseRow(key);
            case RowMutation.Delete _ -> Optional.empty();
            case RowMutation.Put put -> {
                Optional<StoreRow> old = baseRow(key);
                long created = old.map(StoreRow::createRevision).orElse(REVISION);
                long version = old.map(StoreRow::version).orElse(0L) + 1;
                yield Optional.of(new StoreRow(key, put.value(), created, REVISION, version));
            }
        };
    }

    private Optional<StoreRow> baseRow(String key) {
        if (!(base instanceof KeySpaceView)) {
            return base.get(key);
        }
        if (reads.size() == MAX_REMEMBERED_READS) {
            reads.clear();
        }
        return reads.computeIfAbsent(key, base::get);
    }

    @Override
    public List<StoreRow> list(String prefix) {
        List<String> changed =
                changes.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
        if (changed.isEmpty()) {
            return base.list(prefix);
        }
        SortedMap<String, StoreRow> rows = new TreeMap<>();
        base.list(prefix).forEach(row -> rows.put(row.key(), row));
        changed.forEach(key -> get(key).ifPresentOrElse(row -> rows.put(key, row), () -> rows.remove(key)));
        return List.copyOf(rows.values());
    }

    @Override
    public long lastChange(Kind kind) {
        for (String key : changes.keySet()) {
            if (key.startsWith(Key.specPrefix(kind)) || key.startsWith(Key.statusPrefix(kind))) {
                return REVISION;
            }
        }
        return base.lastChange(kind);
    }

    /** Returns the keys as if the changes were the next revision. Each call applies them all again. */
    @Override
    public KeySpace keys() {
        return base.keys().apply(PreparedTransaction.writes(base.keys(), List.copyOf(changes.values())));
    }
}
