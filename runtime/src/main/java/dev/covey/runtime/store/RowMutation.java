package dev.covey.runtime.store;

/** A put or deletion of one row in a store transaction. */
public sealed interface RowMutation {

    /** Returns the row's key. */
    String key();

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
