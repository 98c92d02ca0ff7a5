package dev.covey.runtime.keyspace.tree;

import org.jspecify.annotations.Nullable;

/**
 * Applies a batch of changes to a {@link PersistentTree} to produce a new one. Not thread-safe. Its reads include its
 * own changes, which others see only through {@link #tree()}.
 */
public final class TreeEditor<K extends Comparable<K>, V> {

    private PersistentTree<K, V> base;
    private TreeNode<K, V> root;
    private long size;

    /** Marks the nodes that this editor created and may still modify. */
    private Object token = new Object();

    TreeEditor(PersistentTree<K, V> base) {
        this.base = base;
        this.root = base.root;
        this.size = base.size();
    }

    Object token() {
        return token;
    }

    /** The value of a key. */
    public @Nullable V get(K key) {
        return root.get(key);
    }

    /** Writes an entry. */
    public void put(K key, V value) {
        root = root.ownedBy(token);
        if (root.isFull()) {
            root = BranchNode.above(root, token);
        }
        if (root.put(key, value, this)) {
            size++;
        }
    }

    /** Removes an entry, if it is there. */
    public void remove(K key) {
        if (root.get(key) == null) {
            return;
        }
        root = root.ownedBy(token);
        root.remove(key, this);
        size--;
        while (root instanceof BranchNode<K, V> branch && branch.size <= 1) {
            root = branch.size == 1 ? branch.onlyChild() : new LeafNode<>(token);
        }
    }

    /** Returns the number of entries. */
    public long size() {
        return size;
    }

    /** Returns an immutable snapshot with all changes so far. */
    public PersistentTree<K, V> tree() {
        if (root != base.root) {
            base = new PersistentTree<>(root, size);
            token = new Object();
        }
        return base;
    }
}
