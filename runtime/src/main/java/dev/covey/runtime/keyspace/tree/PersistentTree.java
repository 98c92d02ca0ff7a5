package dev.covey.runtime.keyspace.tree;

import org.jspecify.annotations.Nullable;

/** An immutable, thread-safe ordered map, implemented as a copy-on-write B+ tree. */
public final class PersistentTree<K extends Comparable<K>, V> {

    final TreeNode<K, V> root;
    private final long size;

    PersistentTree(TreeNode<K, V> root, long size) {
        this.root = root;
        this.size = size;
    }

    /** A map without entries. */
    public static <K extends Comparable<K>, V> PersistentTree<K, V> empty() {
        return new PersistentTree<K, V>(new LeafNode<K, V>(null), 0);
    }

    /** Returns an editor that builds a modified copy of this map. */
    public TreeEditor<K, V> edit() {
        return new TreeEditor<>(this);
    }

    /** The value of a key. */
    public @Nullable V get(K key) {
        return root.get(key);
    }

    /** Returns the number of entries. */
    public long size() {
        return size;
    }

    /** Visits the entries from {@code from} (inclusive) to {@code end} (exclusive) in order; null means unbounded. */
    public void walk(@Nullable K from, @Nullable K end, EntryVisitor<K, V> visitor) {
        root.walk(from, end, visitor);
    }
}
