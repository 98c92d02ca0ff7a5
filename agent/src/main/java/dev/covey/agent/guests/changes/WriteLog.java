package dev.covey.agent.guests.changes;

import java.io.IOException;

/** Records where a container or a virtual machine writes to one disk, until it closes the disk. Thread-safe. */
public interface WriteLog extends AutoCloseable {
    /**
     * Returns the ranges whose writes have completed since the last call, and perhaps others. Their new data can be
     * read from the disk. A write that is still in flight is in a later result.
     *
     * @throws IOException if a write may have been missed; the log is useless from then on
     */
    BlockSet take() throws IOException;

    /** Returns whether the disk was closed, so that one more {@link #take} has all the remaining writes. */
    boolean hasEnded();

    @Override
    void close();
}
