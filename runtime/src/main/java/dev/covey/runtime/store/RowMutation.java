package dev.covey.runtime.store;

import dev.covey.model.json.StoredJson;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.RowCost;
import java.util.Arrays;
import java.util.Optional;

/** A put or deletion of one row in a store transaction. */
public sealed interface RowMutation {

    /** Returns the row's key. */
    String key();

    /** Returns the length of the key in characters plus that of the value in bytes. */
    default long size() {
        return key().length() + (this instanceof Put put ? put.value().length : 0L);
    }

    /** Returns the {@link RowCost} of the row after this change; 0 for a deletion. */
    default long costBytes() {
        return this instanceof Put put ? RowCost.bytes(Bytes.of(key()), Bytes.wrap(put.value())) : 0;
    }

    /**
     * Writes a row.
     *
     * @param content the stored record that the value encodes; empty if the value is final
     */
    @SuppressWarnings("ArrayRecordComponent") // handed on, never compared
    record Put(String key, byte[] value, Optional<Record> content) implements RowMutation {

        /** Writes exactly these bytes. */
        public Put(String key, byte[] value) {
            this(key, value, Optional.empty());
        }

        /** Writes a stored record. The commit keeps what a later release has put into the row. */
        public Put(String key, Record content) {
            this(key, StoredJson.bytes(content), Optional.of(content));
        }

        /** Returns the bytes that the row has after this write to a view. */
        public byte[] valueIn(StoreView view) {
            return content.flatMap(record -> view.get(key).map(row -> StoredJson.replacing(row.value(), record)))
                    .orElse(value);
        }

        /** Returns whether the write would change the row. */
        public boolean changes(StoreView view) {
            return view.get(key)
                    .filter(row -> Arrays.equals(row.value(), value) || Arrays.equals(row.value(), valueIn(view)))
                    .isEmpty();
        }

        /** The key; never the value, which may be secret. */
        @Override
        public String toString() {
            return "put " + key;
        }
    }

    /** Deletes a row if it exists. */
    record Delete(String key) implements RowMutation {}
}
