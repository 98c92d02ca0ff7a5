package dev.covey.runtime.keyspace;

import dev.covey.model.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** For each kind, the revision that last wrote a specification or status row. Immutable. */
@SuppressWarnings("EnumOrdinal") // only an index in memory
final class KindRevisions {

    private static final int WORD_START = "r/".length();
    private static final Map<String, Kind> BY_WORD =
            Arrays.stream(Kind.values()).collect(Collectors.toMap(Kind::word, Function.identity()));

    private final long[] revisions;

    private KindRevisions(long[] revisions) {
        this.revisions = revisions;
    }

    /** Counts all kinds as written at a revision. */
    static KindRevisions at(long revision) {
        long[] revisions = new long[BY_WORD.size()];
        Arrays.fill(revisions, revision);
        return new KindRevisions(revisions);
    }

    long of(Kind kind) {
        return revisions[kind.ordinal()];
    }

    KindRevisions after(List<KvTransaction.Write> writes, long revision) {
        long[] next = revisions.clone();
        for (KvTransaction.Write write : writes) {
            byte[] key = write.key().shared();
            if (key.length > WORD_START && (key[0] == 'r' || key[0] == 's') && key[1] == '/') {
                int end = WORD_START;
                while (end < key.length && key[end] != '/') {
                    end++;
                }
                Kind kind = BY_WORD.get(new String(key, WORD_START, end - WORD_START, StandardCharsets.ISO_8859_1));
                if (kind != null) {
                    next[kind.ordinal()] = revision;
                }
            }
        }
        return new KindRevisions(next);
    }
}
