package dev.covey.runtime.keyspace.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A leaf of the B+ tree, which holds keys and their values. */
final class LeafNode<K extends Comparable<K>, V> extends TreeNode<K, V> {

    private final Object[] values;

    LeafNode(@Nullable Object owner) {
        this(owner, new Comparable<?>[WIDTH], new Object[WIDTH], 0);
    }

    private LeafNode(@Nullable Object owner, Comparable<?>[] keys, Object[] values, int size) {
        super(owner, keys, size);
        this.values = values;
    }

    @SuppressWarnings("unchecked") // only values are ever stored there
    private V value(int index) {
        return (V) values[index];
    }

    @Override
    LeafNode<K, V> ownedBy(Object editor) {
        return editor.equals(owner) ? this : new LeafNode<>(editor, keys.clone(), values.clone(), size);
    }

    @Override
    @Nullable
    V get(K key) {
        int at = lowerBound(key, 0);
        return at < size && key(at).compareTo(key) == 0 ? value(at) : null;
    }

    @Override
    boolean put(K key, V value, TreeEditor<K, V> editor) {
        int at = lowerBound(key, 0);
        if (at < size && key(at).compareTo(key) == 0) {
            values[at] = value;
            return false;
        }
        System.arraycopy(keys, at, keys, at + 1, size - at);
        System.arraycopy(values, at, values, at + 1, size - at);
        keys[at] = key;
        values[at] = value;
        size++;
        return true;
    }

    @Override
    void remove(K key, TreeEditor<K, V> editor) {
        int at = lowerBound(key, 0);
        System.arraycopy(keys, at + 1, keys, at, size - at - 1);
        System.arraycopy(values, at + 1, values, at, size - at - 1);
        size--;
        clearFrom(size, size + 1);
    }

    @Override
    LeafNode<K, V> split(int at, TreeEditor<K, V> editor) {
        LeafNode<K, V> right = new LeafNode<>(editor.token());
        right.size = size - at;
        System.arraycopy(keys, at, right.keys, 0, right.size);
        System.arraycopy(values, at, right.values, 0, right.size);
        clearFrom(at, size);
        size = at;
        return right;
    }

    @SuppressWarnings("NullAway") // slots beyond the size are null and never read
    private void clearFrom(int from, int to) {
        Arrays.fill(keys, from, to, null);
        Arrays.fill(values, from, to, null);
    }

    @Override
    void absorb(TreeNode<K, V> right, K separator) {
        LeafNode<K, V> other = (LeafNode<K, V>) right;
        System.arraycopy(other.keys, 0, keys, size, other.size);
        System.arraycopy(other.values, 0, values, size, other.size);
        size += other.size;
    }

    @Override
    boolean walk(@Nullable K from, @Nullable K end, EntryVisitor<K, V> visitor) {
        for (int i = from == null ? 0 : lowerBound(from, 0); i < size; i++) {
            if (end != null && key(i).compareTo(end) >= 0) {
                return false;
            }
            if (!visitor.visit(key(i), value(i))) {
                return false;
            }
        }
        return true;
    }
}
