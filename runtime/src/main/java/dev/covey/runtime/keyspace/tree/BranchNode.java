package dev.covey.runtime.keyspace.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node of the B+ tree. Key i is a lower bound for the keys under child i and greater than all keys under child
 * i-1; key 0 is unused.
 */
final class BranchNode<K extends Comparable<K>, V> extends TreeNode<K, V> {

    private final TreeNode<K, V>[] children;

    @SuppressWarnings("unchecked") // Java cannot make an array of a parameterized type
    private static <K extends Comparable<K>, V> TreeNode<K, V>[] newChildren() {
        return (TreeNode<K, V>[]) new TreeNode<?, ?>[WIDTH];
    }

    private BranchNode(@Nullable Object owner, Comparable<?>[] keys, TreeNode<K, V>[] children, int size) {
        super(owner, keys, size);
        this.children = children;
    }

    /** A root above a single node. */
    static <K extends Comparable<K>, V> BranchNode<K, V> above(TreeNode<K, V> child, Object owner) {
        BranchNode<K, V> root = new BranchNode<K, V>(owner, new Comparable<?>[WIDTH], newChildren(), 1);
        root.children[0] = child;
        return root;
    }

    @Override
    BranchNode<K, V> ownedBy(Object editor) {
        return editor.equals(owner) ? this : new BranchNode<>(editor, keys.clone(), children.clone(), size);
    }

    private int childFor(K key) {
        int at = lowerBound(key, 1);
        return at < size && key(at).compareTo(key) == 0 ? at : at - 1;
    }

    TreeNode<K, V> onlyChild() {
        return children[0];
    }

    @Override
    @Nullable
    V get(K key) {
        return children[childFor(key)].get(key);
    }

    @Override
    boolean put(K key, V value, TreeEditor<K, V> editor) {
        int at = childFor(key);
        if (children[at].isFull()) {
            splitChild(at, key, editor);
            at = childFor(key);
        }
        TreeNode<K, V> child = children[at].ownedBy(editor.token());
        children[at] = child;
        return child.put(key, value, editor);
    }

    /** Splits a full child so that inserting ascending keys leaves nodes full, not half empty. */
    private void splitChild(int at, K key, TreeEditor<K, V> editor) {
        TreeNode<K, V> child = children[at].ownedBy(editor.token());
        boolean rising = child.key(child.size - 1).compareTo(key) < 0;
        int place = rising ? child.size - 1 : child.size / 2;
        K separator = child.key(place);
        TreeNode<K, V> right = child.split(place, editor);
        children[at] = child;
        System.arraycopy(keys, at + 1, keys, at + 2, size - at - 1);
        System.arraycopy(children, at + 1, children, at + 2, size - at - 1);
        keys[at + 1] = separator;
        children[at + 1] = right;
        size++;
    }

    @Override
    void remove(K key, TreeEditor<K, V> editor) {
        int at = childFor(key);
        TreeNode<K, V> child = children[at].ownedBy(editor.token());
        children[at] = child;
        child.remove(key, editor);
        if (child.size == 0) {
            dropChild(at);
        } else if (child.size < SPARSE) {
            mergeAround(at, editor);
        }
    }

    private void mergeAround(int at, TreeEditor<K, V> editor) {
        if (at + 1 < size && children[at].size + children[at + 1].size <= MERGED) {
            merge(at, editor);
        } else if (at > 0 && children[at - 1].size + children[at].size <= MERGED) {
            merge(at - 1, editor);
        }
    }

    private void merge(int left, TreeEditor<K, V> editor) {
        TreeNode<K, V> node = children[left].ownedBy(editor.token());
        node.absorb(children[left + 1], key(left + 1));
        children[left] = node;
        dropChild(left + 1);
    }

    private void dropChild(int at) {
        System.arraycopy(keys, at + 1, keys, at, size - at - 1);
        System.arraycopy(children, at + 1, children, at, size - at - 1);
        size--;
        clearFrom(size, size + 1);
    }

    @Override
    BranchNode<K, V> split(int at, TreeEditor<K, V> editor) {
        BranchNode<K, V> right =
                new BranchNode<K, V>(editor.token(), new Comparable<?>[WIDTH], newChildren(), size - at);
        System.arraycopy(keys, at, right.keys, 0, right.size);
        System.arraycopy(children, at, right.children, 0, right.size);
        clearFrom(at, size);
        size = at;
        return right;
    }

    @SuppressWarnings("NullAway") // slots beyond the size are null and never read
    private void clearFrom(int from, int to) {
        Arrays.fill(keys, from, to, null);
        Arrays.fill(children, from, to, null);
    }

    @Override
    void absorb(TreeNode<K, V> right, K separator) {
        BranchNode<K, V> other = (BranchNode<K, V>) right;
        System.arraycopy(other.keys, 0, keys, size, other.size);
        System.arraycopy(other.children, 0, children, size, other.size);
        keys[size] = separator;
        size += other.size;
    }

    @Override
    boolean walk(@Nullable K from, @Nullable K end, EntryVisitor<K, V> visitor) {
        int first = from == null ? 0 : childFor(from);
        for (int i = first; i < size; i++) {
            if (end != null && i > 0 && key(i).compareTo(end) >= 0) {
                return false;
            }
            if (!children[i].walk(i == first ? from : null, end, visitor)) {
                return false;
            }
        }
        return true;
    }
}
