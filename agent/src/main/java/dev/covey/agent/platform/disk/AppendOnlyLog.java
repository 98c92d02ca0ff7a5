package dev.covey.agent.platform.disk;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.function.Consumer;

/** A durable append-only log for the agent's desired state and usage journal. Not thread-safe. */
public interface AppendOnlyLog extends AutoCloseable {

    /**
     * One record of the log.
     *
     * @param kind a type code that the log's owner defines
     */
    record Entry(byte kind, ByteString body) {}

    /** Opens one particular log. */
    @FunctionalInterface
    interface Opener {
        /** Opens the log, creating it if necessary, and replays its records. */
        AppendOnlyLog open(Consumer<Entry> replay) throws IOException;
    }

    /** Returns whether opening found corruption other than a torn final write. */
    boolean damaged();

    /** Returns the size in bytes. */
    long size() throws IOException;

    /** Appends a record. It is on the disk after {@link #force}. */
    void append(byte kind, ByteString body) throws IOException;

    /** Returns when everything appended is on the disk. */
    void force() throws IOException;

    /**
     * Atomically and durably replaces all records, and closes this log.
     *
     * @return the log to use from now on
     */
    AppendOnlyLog rewrite(Iterable<Entry> entries) throws IOException;

    @Override
    void close() throws IOException;
}
