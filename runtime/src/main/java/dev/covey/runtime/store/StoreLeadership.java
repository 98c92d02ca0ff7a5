package dev.covey.runtime.store;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Tells the local member who leads the Raft group, and confirms its own leadership. Thread-safe. */
public interface StoreLeadership {

    /** Returns this member's leadership state. It may be stale; only the store's epoch provides fencing. */
    LeadershipState leadershipState();

    /**
     * Registers a listener for the current state and later changes, called serially and in order. Rapid changes may be
     * coalesced. The listener must not block.
     */
    Registration onChange(Consumer<LeadershipState> consumer);

    /**
     * Succeeds if a majority confirms this member's leadership after the call, and it has applied everything committed
     * before the call. Fails with {@link UnavailableException} otherwise.
     */
    CompletionStage<Void> confirm();

    /**
     * Returns whether this member is active and has just heard from a majority. A commit will then most likely get an
     * answer. This is a hint, and no substitute for {@link #confirm}.
     */
    default boolean hasRecentQuorum() {
        return false;
    }

    /** Removes the listener when closed. */
    interface Registration extends AutoCloseable {
        @Override
        void close();
    }
}
