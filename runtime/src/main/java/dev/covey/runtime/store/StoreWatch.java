package dev.covey.runtime.store;

/** A handle to a subscription to store changes. Thread-safe. */
public interface StoreWatch extends AutoCloseable {

    /** Asks for a {@link WatchBatch.Bookmark} once everything up to now is delivered. */
    void requestBookmark();

    /** Closes the watch. A delivery in progress may still finish. */
    @Override
    void close();
}
