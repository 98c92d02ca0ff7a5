package dev.covey.runtime.store;

/** A precondition of a store transaction: something that it read must be unchanged. */
public sealed interface CommitCondition {

    /**
     * A row is as it was read.
     *
     * @param modRevision 0 for a row that must not exist
     */
    record RowAt(String key, long modRevision) implements CommitCondition {}

    /**
     * No row under a prefix was put or deleted after a revision.
     *
     * @param since the revision of the view that was read
     */
    record PrefixUnchanged(String prefix, long since) implements CommitCondition {}
}
