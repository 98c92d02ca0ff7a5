package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Pull;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.Size;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Container operations that users request: reading logs, running commands and exporting images. Blocking and
 * thread-safe.
 */
public interface InstanceOperations {

    /** Provides a command's standard input. */
    interface Input {
        /**
         * Returns the input stream, for one thread to read.
         *
         * @param resized called when the terminal is resized
         */
        InputStream stdin(Consumer<Size> resized);
    }

    /** Streams an instance's log and, if requested, follows it until the caller disconnects. */
    void readLog(String instance, ReadLog what, TaskOutput out) throws InstanceException;

    /** Exports an instance's current disk as an image in {@code docker save} format. */
    void save(String instance, OutputStream to) throws InstanceException;

    /**
     * Pulls an image from a registry. Sends the list of its files, and then those that the master lacks.
     *
     * @param scratch a directory for temporary files
     */
    void pull(Pull what, Path scratch, NodeReplyStream out) throws InstanceException;

    /** Throws if an instance could not start again with its assigned settings, as far as that is known in advance. */
    default void checkRestart(InstanceItem instance) throws InstanceException {}

    /** Runs a command in an instance and returns its exit code. */
    int run(String instance, RunCommand what, Input in, TaskOutput out) throws InstanceException;

    /** Relays a connection to a TCP port of an instance, or for the port 0 to the input of its main process. */
    default void connect(String instance, int port, Input in, TaskOutput out) throws InstanceException {
        throw new InstanceException("Covey can connect only to a container.");
    }
}
