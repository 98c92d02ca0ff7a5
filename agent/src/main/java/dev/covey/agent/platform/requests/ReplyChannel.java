package dev.covey.agent.platform.requests;

import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Carries a task's replies to a master, and the master's input to the task. Thread-safe. */
public interface ReplyChannel {

    /** Sends a reply, blocking under back-pressure. Returns false if the request is cancelled. */
    boolean send(NodeReply.Builder reply) throws InterruptedException;

    /** Sends a file as output. The caller may delete the file afterwards. */
    boolean sendFile(Path file) throws IOException;

    /** Returns the next input, which is the end of input after a cancellation; empty on timeout. */
    Optional<NodeRequestInput> next(Duration within) throws InterruptedException;

    /** Returns whether nobody will ever want the result. */
    boolean isCancelled();

    /** Returns whether a master is receiving the replies now. */
    boolean isAttached();
}
