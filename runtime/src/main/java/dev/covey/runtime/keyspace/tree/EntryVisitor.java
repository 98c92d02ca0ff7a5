package dev.covey.runtime.keyspace.tree;

/** A callback that receives the entries of a {@link PersistentTree} in key order. */
@FunctionalInterface
public interface EntryVisitor<K, V> {

    /** Visits one entry and returns whether to continue. */
    boolean visit(K key, V value);
}
