package dev.covey.runtime.keyspace;

/** Estimates the heap that a row costs a master. {@code docs/store.md} has the measurements. */
public final class RowCost {

    /** For each resource, what controllers, dispatch and the node's own agent derive from it. */
    private static final int DERIVED_BYTES = 1024;

    private static final Bytes RESOURCES = Bytes.of("r/");
    private static final Bytes RESERVED = Bytes.of("~");
    private static final Bytes AUDIT = Bytes.of("r/audit/");
    private static final Bytes EVENTS = Bytes.of("r/event/");

    private RowCost() {}

    /** Returns the cost. Logs cost nothing here: they have a fixed length, and nobody can delete them. */
    public static long bytes(Bytes key, Bytes value) {
        if (key.startsWith(RESERVED) || key.startsWith(AUDIT) || key.startsWith(EVENTS)) {
            return 0;
        }
        long stored = (long) KeyValue.OBJECT_BYTES + key.length() + value.length();
        return key.startsWith(RESOURCES) ? stored + DERIVED_BYTES : stored;
    }
}
