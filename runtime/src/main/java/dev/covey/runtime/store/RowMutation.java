package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.RowCost;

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

    /** Writes a row. */
    @SuppressWarnings("ArrayRecordComponent") // handed on, never compared
    record Put(String key, byte[] value) implements RowMutation {
        /** The key; never the value, which may be secret. */
        @Override
        public String toString() {
            return "put " + key;
        }
    }

    /** Deletes a row if it exists. */
    record Delete(String key) implements RowMutation {}
}
