package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.KeySpaceCommit;
import java.util.List;

/** A notification from a store watch: changes, a bookmark or the end of the watch. */
public sealed interface WatchBatch {

    /** All changes of one revision within the watched range, in order. */
    record Changes(KeySpaceCommit commit) implements WatchBatch {
        /** The revision. */
        public long revision() {
            return commit.revision();
        }

        /** The changes as rows. */
        public List<RowChange> rows() {
            return commit.events().stream().map(RowChange::of).toList();
        }
    }

    /** Confirms, on request, that everything up to and including a revision was delivered. */
    record Bookmark(long revision) implements WatchBatch {}

    /**
     * The consumer failed and the watch is over: list again.
     *
     * @param delivered the last revision up to which everything was delivered
     */
    record CutOff(long delivered) implements WatchBatch {}

    /**
     * The watch has ended because its next revision was compacted: list again.
     *
     * @param floor the compaction floor
     */
    record Compacted(long floor) implements WatchBatch {}
}
