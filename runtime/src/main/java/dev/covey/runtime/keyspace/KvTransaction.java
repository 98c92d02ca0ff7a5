package dev.covey.runtime.keyspace;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The subset of etcd's transactions that Covey uses: if all compares hold, all writes happen at one revision. No key
 * may be written twice.
 */
public record KvTransaction(List<Compare> compares, List<Write> writes) {

    /** Copies the lists. */
    public KvTransaction {
        compares = List.copyOf(compares);
        writes = List.copyOf(writes);
    }

    /** A check of modification revisions. */
    public sealed interface Compare {}

    /** The key was last written at this revision; 0 means that it does not exist. */
    public record ModifiedAt(Bytes key, long revision) implements Compare {}

    /** No existing key of the range was written after this revision. */
    public record NotModifiedAfter(KeyRange keys, long revision) implements Compare {}

    /** Puts a key, or deletes it if the value is null. */
    public record Write(Bytes key, @Nullable Bytes value) {
        /** The key; never the value, which may be secret. */
        @Override
        public String toString() {
            return key.toString();
        }
    }
}
