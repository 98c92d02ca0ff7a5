package dev.covey.runtime.keyspace;

import java.util.function.BiConsumer;

/**
 * Rows that masters keep on disk only (decision 71). They are written, replicated, encrypted and backed up like all
 * rows, but views and watches do not show them. An instance of this type streams all of them from a database or a
 * backup.
 */
@FunctionalInterface
public interface DiskRows {
    /** The start of their keys. */
    String PREFIX = "z/";

    /** All their keys. */
    KeyRange KEYS = KeyRange.prefix(Bytes.of(PREFIX));

    /** The most rows to read at once. Writers keep a row below 256 KiB. */
    int PAGE_ROWS = 32;

    /** No rows. */
    DiskRows NONE = _ -> {};

    /** Passes each key and value to a consumer. Blocks, and throws an unchecked exception if the source fails. */
    void forEach(BiConsumer<Bytes, Bytes> consumer);
}
