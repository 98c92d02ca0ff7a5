package dev.covey.kv.tree;

import org.jspecify.annotations.Nullable;

/** An immutable, thread-safe ordered map, implemented as a copy-on-write B+ tree. */
public final class Tree<K extends Comparable<K>, V> {

    final Node<K, V> root;
    private final long size;

    Tree(Node<K, V> root, long size) {
        this.root = root;
        this.size = size;
    }

    /** A map without entries. */
    public static <K extends Comparable<K>, V> Tree<K, V> empty() {
        return new Tree<K, V>(new Leaf<K, V>(null), 0);
    }

    /** Returns an editor that builds a modified copy of this map. */
    public Editor<K, V> edit() {
        return new Editor<>(this);
    }

    /** The value of a key. */
    public @Nullable V get(K key) {
        return root.get(key);
    }

    /** Returns the number of entries. */
    public long size() {
        return size;
    }

    /**
     * Visits the entries from {@code from} (inclusive) to {@code end} (exclusive) in order; null
     * means unbounded.
     */
    public void walk(@Nullable K from, @Nullable K end, Visitor<K, V> visitor) {
        root.walk(from, end, visitor);
    }
}
