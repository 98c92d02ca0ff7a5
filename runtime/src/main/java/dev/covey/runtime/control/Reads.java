package dev.covey.runtime.control;

import dev.covey.kv.KeySpace;
import dev.covey.runtime.store.Condition;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.View;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A store view that records a controller's reads, so that they all become preconditions of its
 * transaction. Not thread-safe.
 */
final class Reads implements View {
    private final View view;
    private final Map<String, Condition> rows = new LinkedHashMap<>();
    private final Map<String, Condition> prefixes = new LinkedHashMap<>();

    Reads(View view) {
        this.view = view;
    }

    /** Returns the underlying view, which does not track reads. */
    View forgetful() {
        return view;
    }

    /**
     * Merges the recorded reads with a plan's conditions, without duplicates. Row reads covered by
     * a listed prefix are omitted.
     */
    List<Condition> asserted(Collection<Condition> more) {
        Map<String, Condition> all = new LinkedHashMap<>(rows);
        Map<String, Condition> lists = new LinkedHashMap<>(prefixes);
        all.keySet().removeIf(key -> lists.keySet().stream().anyMatch(key::startsWith));
        for (Condition condition : more) {
            switch (condition) {
                case Condition.RowAt row -> all.put(row.key(), row);
                case Condition.PrefixUnchanged prefix -> lists.put(prefix.prefix(), prefix);
            }
        }
        List<Condition> conditions = new ArrayList<>(all.values());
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
    public Optional<Row> get(String key) {
        Optional<Row> row = view.get(key);
        rows.put(key, new Condition.RowAt(key, row.map(Row::modRevision).orElse(0L)));
        return row;
    }

    @Override
    public List<Row> list(String prefix) {
        prefixes.put(prefix, new Condition.PrefixUnchanged(prefix, view.revision()));
        return view.list(prefix);
    }

    @Override
    public KeySpace keys() {
        throw new IllegalStateException(
                "controllers may only read rows, so that every read can be asserted");
    }
}
