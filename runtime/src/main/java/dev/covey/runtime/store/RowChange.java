package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.KeyEvent;
import java.util.Optional;

/**
 * A change to one row, as delivered by a watch.
 *
 * @param row the new row; empty if deleted
 * @param previous the old row; empty if newly created or compacted
 */
public record RowChange(String key, Optional<StoreRow> row, Optional<StoreRow> previous) {

    /** Converts a key event to a row change. */
    public static RowChange of(KeyEvent event) {
        return new RowChange(
                event.key().utf8(),
                event.kind() == KeyEvent.Kind.PUT ? Optional.of(StoreRow.of(event.current())) : Optional.empty(),
                Optional.ofNullable(event.previous()).map(StoreRow::of));
    }

    /** Returns the last segment of the key, which is the resource id. */
    public String id() {
        return StoreRow.id(key);
    }
}
