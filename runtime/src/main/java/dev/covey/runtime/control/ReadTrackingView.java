package dev.covey.runtime.control;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A store view that records a controller's reads, so that they all become preconditions of its transaction. Not
 * thread-safe.
 */
final class ReadTrackingView implements StoreView {
    private final StoreView view;
    private final Map<String, CommitCondition> rows = new LinkedHashMap<>();
    private final Map<String, CommitCondition> prefixes = new LinkedHashMap<>();

    ReadTrackingView(StoreView view) {
        this.view = view;
    }

    /** Returns the underlying view, which does not track reads. */
    StoreView untracked() {
        return view;
    }

    /**
     * Merges the recorded reads with a plan's conditions, without duplicates. Row reads covered by a listed prefix are
     * omitted.
     */
    List<CommitCondition> asserted(Collection<CommitCondition> more) {
        Map<String, CommitCondition> all = new LinkedHashMap<>(rows);
        Map<String, CommitCondition> lists = new LinkedHashMap<>(prefixes);
        all.keySet().removeIf(key -> lists.keySet().stream().anyMatch(key::startsWith));
        for (CommitCondition condition : more) {
            switch (condition) {
                case CommitCondition.RowAt row -> all.put(row.key(), row);
                case CommitCondition.PrefixUnchanged prefix -> lists.put(prefix.prefix(), prefix);
            }
        }
        List<CommitCondition> conditions = new ArrayList<>(all.values());
        conditions.addAll(lists.values());
        return conditions;
    }

    @Override
    public long revision() {
        return view.revision();
    }

    @Override
    public long incarnation() {
        return view.incarnation();
    }

    @Override
    public Optional<StoreRow> get(String key) {
        Optional<StoreRow> row = view.get(key);
        rows.put(
                key,
                new CommitCondition.RowAt(key, row.map(StoreRow::modRevision).orElse(0L)));
        return row;
    }

    @Override
    public List<StoreRow> list(String prefix) {
        track(prefix);
        return view.list(prefix);
    }

    @Override
    public long lastChange(Kind kind) {
        track(Key.statusPrefix(kind));
        track(Key.specPrefix(kind));
        return view.lastChange(kind);
    }

    private void track(String prefix) {
        prefixes.put(prefix, new CommitCondition.PrefixUnchanged(prefix, view.revision()));
    }

    @Override
    public KeySpace keys() {
        throw new IllegalStateException("controllers may only read rows, so that every read can be asserted");
    }
}
