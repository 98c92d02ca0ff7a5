package dev.covey.runtime.store;

import dev.covey.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The row with the minor version of etcd, such as 3.7, that the cluster's feature level allows. Thread-safe. */
public final class DatabaseVersion {

    /** The key of the row. Witnesses can read it too. */
    public static final String ROW = "t/etcd-version";

    private DatabaseVersion() {}

    /** Returns the allowed version; empty before the cluster's first rows are written. */
    public static Optional<String> of(StoreView view) {
        return view.get(ROW).map(row -> new String(row.value(), StandardCharsets.UTF_8));
    }

    /** Returns the change that allows a version. */
    public static RowMutation.Put row(String version) {
        return new RowMutation.Put(ROW, Json.utf8(version));
    }
}
