package dev.covey.runtime.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Manages the store watches of one member. Each reads from its own position in the shared history, so slow watches cost
 * no extra memory and any watch can start in the past. Thread-safe.
 */
public final class WatchRegistry implements AutoCloseable {

    /** Maximum number of watches per member. */
    static final int MAX_WATCHES = 10_000;

    private final Supplier<KeySpace> states;
    private final Executor executor;
    private final Set<WatchFeed> feeds = ConcurrentHashMap.newKeySet();

    /**
     * Creates an empty registry.
     *
     * @param states returns the current key space
     * @param executor runs the consumers, possibly on the calling thread
     */
    public WatchRegistry(Supplier<KeySpace> states, Executor executor) {
        this.states = states;
        this.executor = executor;
    }

    /**
     * Begins a watch; see {@link Store#watch}.
     *
     * @throws ProblemException if there are too many already
     */
    public StoreWatch open(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
        if (feeds.size() >= MAX_WATCHES) {
            throw new ProblemException(new Problem.LimitReached(
                    "watches",
                    "The limit of %d watches on a member is reached. Close some first.".formatted(MAX_WATCHES)));
        }
        WatchFeed feed = new WatchFeed(keys, after, states, consumer, executor) {
            @Override
            public void close() {
                feeds.remove(this);
                super.close();
            }
        };
        feeds.add(feed);
        feed.wake();
        return feed;
    }

    /** Notifies the watches of the commits after a revision. */
    public void advancedFrom(long revision) {
        KeySpace keys = states.get();
        if (revision < keys.floor()) {
            feeds.forEach(WatchFeed::wake);
            return;
        }
        for (KeySpaceCommit commit : keys.commitsAfter(revision, KeyRange.all(), Integer.MAX_VALUE)) {
            feeds.forEach(feed -> feed.offer(commit));
        }
    }

    /** Returns the number of open watches. */
    public int size() {
        return feeds.size();
    }

    /** Closes all watches. */
    @Override
    public void close() {
        feeds.forEach(WatchFeed::close);
    }
}
