package dev.covey.runtime.store;

/** A handle to a subscription to store changes. Thread-safe. */
public interface Watch extends AutoCloseable {

    /** Asks for a {@link Batch.Bookmark} once everything up to now is delivered. */
    void requestBookmark();

    /** Closes the watch. A delivery in progress may still finish. */
    @Override
    void close();
}
