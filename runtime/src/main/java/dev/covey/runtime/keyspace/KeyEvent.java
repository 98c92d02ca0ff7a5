package dev.covey.runtime.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * A put or deletion of one key at one revision.
 *
 * @param current the version that was put, or {@link KeyValue#deleted}
 * @param previous the previous version, if any
 */
public record KeyEvent(
        Kind kind, KeyValue current, @Nullable KeyValue previous) {

    /** Put or deleted. */
    public enum Kind {
        /** A version was written. */
        PUT,
        /** The key was deleted. */
        DELETE
    }

    /** Returns the key that changed. */
    public Bytes key() {
        return current.key();
    }
}
