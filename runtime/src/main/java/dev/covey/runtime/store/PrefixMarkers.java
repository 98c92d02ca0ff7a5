package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KvTransaction;
import java.util.List;

/**
 * Makes conditions on a prefix cheap. A range compare in etcd reads every key and misses deletions, so each change also
 * writes the marker row of its directory, and conditions compare the markers.
 *
 * <p>A directory is a key up to its second slash, or its first if it has only one: {@code r/user/}, {@code c/}. A
 * condition on a prefix that is not a directory is less precise: it also fails when a neighbouring key outside the
 * prefix changes.
 */
final class PrefixMarkers {

    private static final String PREFIX = "~prefix/";

    private PrefixMarkers() {}

    static Bytes markerOf(String key) {
        int first = key.indexOf('/');
        int last = Math.max(first, key.indexOf('/', first + 1));
        return Bytes.of(PREFIX + key.substring(0, last + 1));
    }

    static List<KvTransaction.Compare> unchanged(String prefix, long since) {
        KeyRange below = KeyRange.prefix(Bytes.of(PREFIX + prefix));
        KvTransaction.Compare inner = new KvTransaction.NotModifiedAfter(below, since);
        Bytes enclosing = markerOf(prefix);
        return below.contains(enclosing)
                ? List.of(inner)
                : List.of(inner, new KvTransaction.NotModifiedAfter(KeyRange.single(enclosing), since));
    }
}
