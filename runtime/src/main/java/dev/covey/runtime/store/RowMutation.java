package dev.covey.runtime.store;

/** A put or deletion of one row in a store transaction. */
public sealed interface RowMutation {

    /** Returns the row's key. */
    String key();

    /** Returns the length of the key in characters plus that of the value in bytes. */
    default long size() {
        return key().length() + (this instanceof Put put ? put.value().length : 0L);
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
