package dev.covey.runtime.keyspace.tree;

import org.jspecify.annotations.Nullable;

/** A node of the B+ tree. Only the editor that owns it may modify it, and only until the editor publishes its tree. */
abstract sealed class TreeNode<K extends Comparable<K>, V> permits LeafNode, BranchNode {

    /** Maximum number of entries in a node. */
    static final int WIDTH = 32;

    /** A node with fewer entries is merged with a neighbour where both fit easily. */
    static final int SPARSE = WIDTH / 4;

    /** Two nodes are merged only if they have at most this many entries together. */
    static final int MERGED = WIDTH * 3 / 4;

    final @Nullable Object owner;
    final Comparable<?>[] keys;
    int size;

    TreeNode(@Nullable Object owner, Comparable<?>[] keys, int size) {
        this.owner = owner;
        this.keys = keys;
        this.size = size;
    }

    @SuppressWarnings("unchecked") // only keys are ever stored there
    final K key(int index) {
        return (K) keys[index];
    }

    /** Returns the index of the first key, at or after {@code from}, that is not less than the given key. */
    final int lowerBound(K key, int from) {
        int low = from;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key(middle).compareTo(key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    final boolean isFull() {
        return size == WIDTH;
    }

    /** This node, or a copy of it, that the owner may change. */
    abstract TreeNode<K, V> ownedBy(Object editor);

    abstract @Nullable V get(K key);

    /** Puts into this owned node, which is not full. Returns whether the key is new. */
    abstract boolean put(K key, V value, TreeEditor<K, V> editor);

    /** Removes a key that exists in the subtree of this owned node. */
    abstract void remove(K key, TreeEditor<K, V> editor);

    /** Moves the entries starting at an index into a new right sibling. */
    abstract TreeNode<K, V> split(int at, TreeEditor<K, V> editor);

    /** Takes over all entries of the right neighbour, whose smallest possible key is given. */
    abstract void absorb(TreeNode<K, V> right, K separator);

    /** Visits entries in order; returns false as soon as the visitor does. */
    abstract boolean walk(@Nullable K from, @Nullable K end, EntryVisitor<K, V> visitor);
}
