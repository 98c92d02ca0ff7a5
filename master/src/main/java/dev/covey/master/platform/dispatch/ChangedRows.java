package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Maps the rows of a watch batch to resources. */
public final class ChangedRows {

    private ChangedRows() {}

    /** Returns the ids of the resources of a kind whose spec or status row is among the rows, ascending. */
    public static SortedSet<String> ids(List<String> rows, Kind kind) {
        SortedSet<String> ids = new TreeSet<>();
        for (String prefix : List.of(Key.specPrefix(kind), Key.statusPrefix(kind))) {
            rows.stream().filter(row -> row.startsWith(prefix)).forEach(row -> ids.add(row.substring(prefix.length())));
        }
        return ids;
    }
}
