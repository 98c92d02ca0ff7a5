package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers commits to one watch's consumer, in revision order and on one thread at a time. */
class WatchFeed implements StoreWatch {

    private static final Logger LOG = LoggerFactory.getLogger(WatchFeed.class);

    /** Approximate number of events delivered before yielding the thread. */
    private static final int CHUNK = 256;

    private final KeyRange keys;
    private final Supplier<KeySpace> states;
    private final Consumer<WatchBatch> consumer;
    private final Executor executor;
    private final CoalescingTask task;
    private volatile boolean closed;
    private volatile boolean bookmarkWanted;

    /** Everything up to this revision is delivered. Written only while the step runs. */
    private volatile long delivered;

    WatchFeed(KeyRange keys, long after, Supplier<KeySpace> states, Consumer<WatchBatch> consumer, Executor executor) {
        this.keys = keys;
        this.delivered = Math.max(KeySpace.EMPTY.revision(), after);
        this.states = states;
        this.consumer = consumer;
        this.executor = executor;
        this.task = new CoalescingTask(executor, this::step);
    }

    void wake() {
        task.wake();
    }

    /** Schedules delivery of a commit, or skips it without a wake-up if it touches no watched key. */
    void offer(KeySpaceCommit commit) {
        boolean touched = commit.events().stream().anyMatch(event -> keys.contains(event.key()));
        if (touched || !task.unlessRunning(() -> skip(commit.revision()))) {
            wake();
        }
    }

    private void skip(long revision) {
        if (delivered == revision - 1) {
            delivered = revision;
        } else {
            wake();
        }
    }

    @Override
    public void requestBookmark() {
        bookmarkWanted = true;
        wake();
    }

    @Override
    public void close() {
        closed = true;
    }

    private void step() {
        try {
            deliver();
        } catch (RuntimeException e) {
            LOG.error("a watcher failed at revision {}; closing its watch", delivered, e);
            end(new WatchBatch.CutOff(delivered));
        }
    }

    private void deliver() {
        while (!closed) {
            KeySpace space = states.get();
            long behind = space.revision() - delivered;
            if (behind <= 0) {

                bookmark(space.revision());
                return;
            }
            if (delivered < space.floor()) {
                end(new WatchBatch.Compacted(space.floor()));

            } else if (deliverFrom(space)) {
                executor.execute(this::wake); // yield to other tasks on the same thread
                return;
            }
        }
    }

    /** Delivers one chunk and returns whether more may remain. */
    private boolean deliverFrom(KeySpace space) {
        List<KeySpaceCommit> commits = space.commitsAfter(delivered, keys, CHUNK);
        int events = 0;
        for (KeySpaceCommit commit : commits) {
            if (closed) {
                return false;
            }
            consumer.accept(new WatchBatch.Changes(commit));
            delivered = commit.revision();
            events += commit.events().size();
        }
        if (events < CHUNK) {
            delivered = space.revision();
        }
        return events >= CHUNK;
    }

    private void bookmark(long revision) {
        if (bookmarkWanted && delivered >= revision) {
            bookmarkWanted = false;
            consumer.accept(new WatchBatch.Bookmark(delivered));
        }
    }

    private void end(WatchBatch last) {
        if (!closed) {
            close();
            consumer.accept(last);
        }
    }
}
