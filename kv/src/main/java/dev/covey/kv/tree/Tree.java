package dev.covey.kv.tree;

import org.jspecify.annotations.Nullable;

/** An immutable ordered map. Safe for use by many threads. */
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

    /** Begins to make another map out of this one, which stays as it is. */
    public Editor<K, V> edit() {
        return new Editor<>(this);
    }

    /** The value of a key. */
    public @Nullable V get(K key) {
        return root.get(key);
    }

    /** How many entries there are. */
    public long size() {
        return size;
    }

    /** Shows the entries from a key on and before another, in order; null stands for no bound. */
    public void walk(@Nullable K from, @Nullable K end, Visitor<K, V> visitor) {
        root.walk(from, end, visitor);
    }
}
