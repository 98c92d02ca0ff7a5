package dev.covey.runtime.keyspace;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** For each kind, the revision that last wrote a key under {@code r/KIND/} or {@code s/KIND/}. Immutable. */
final class KindRevisions {

    private static final int KIND_START = "r/".length();

    private final long first;
    private final Map<String, Long> written;

    private KindRevisions(long first, Map<String, Long> written) {
        this.first = first;
        this.written = written;
    }

    /** Counts all kinds as written at a revision. */
    static KindRevisions at(long revision) {
        return new KindRevisions(revision, Map.of());
    }

    long of(String kind) {
        return written.getOrDefault(kind, first);
    }

    KindRevisions after(List<KvTransaction.Write> writes, long revision) {
        Map<String, Long> next = new HashMap<>(written);
        for (KvTransaction.Write write : writes) {
            byte[] key = write.key().shared();
            if (key.length > KIND_START && (key[0] == 'r' || key[0] == 's') && key[1] == '/') {
                int end = KIND_START;
                while (end < key.length && key[end] != '/') {
                    end++;
                }
                next.put(new String(key, KIND_START, end - KIND_START, StandardCharsets.ISO_8859_1), revision);
            }
        }
        return new KindRevisions(first, next);
    }
}
