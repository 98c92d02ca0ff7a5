package dev.covey.agent.platform.requests;

import java.io.IOException;

/** Receives a container's output. */
public interface TaskOutput {
    /** Signals that the operation has started; later failures occur mid-stream. */
    void begun() throws IOException;

    /** Writes a chunk of standard output. */
    void output(byte[] bytes) throws IOException;

    /** Writes a chunk of standard error. */
    void errors(byte[] bytes) throws IOException;

    /** Returns whether the caller has disconnected. */
    boolean isDisconnected();
}
