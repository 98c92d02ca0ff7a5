package dev.covey.runtime.keyspace;

/**
 * A single key or a range of keys, in etcd's notation.
 *
 * @param key the first key
 * @param end empty for a single key; one zero byte for no upper bound; otherwise the exclusive upper bound (the range
 *     is empty if it is at or before the key)
 */
public record KeyRange(Bytes key, Bytes end) {

    private static final Bytes ZERO = Bytes.wrap(new byte[] {0});

    /** One key. */
    public static KeyRange single(Bytes key) {
        return new KeyRange(key, Bytes.EMPTY);
    }

    /** All keys of a space. */
    public static KeyRange all() {
        return new KeyRange(ZERO, ZERO);
    }

    /** All keys that begin with a prefix; the empty prefix means all keys. */
    public static KeyRange prefix(Bytes prefix) {
        if (prefix.isEmpty()) {
            return all();
        }
        Bytes end = prefix.afterPrefix();
        return new KeyRange(prefix, end.isEmpty() ? ZERO : end);
    }

    /** Whether this is one key. */
    public boolean isSingle() {
        return end.isEmpty();
    }

    /** Returns whether the range has no upper bound. */
    public boolean isOpen() {
        return end.equals(ZERO);
    }

    /** Whether a key is in this range. */
    public boolean contains(Bytes candidate) {
        if (isSingle()) {
            return key.equals(candidate);
        }
        return key.compareTo(candidate) <= 0 && (isOpen() || candidate.compareTo(end) < 0);
    }
}
