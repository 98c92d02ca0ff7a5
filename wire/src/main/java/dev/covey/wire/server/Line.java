package dev.covey.wire.server;

import dev.covey.wire.v1.FromMaster;

/**
 * The stream on which a master sends session messages to an agent. Non-blocking and thread-safe.
 */
public interface Line {
    /** Returns the agent's verified identity. */
    Caller caller();

    /** Sends a message, in order. Unsent messages are lost if the connection fails. */
    void send(FromMaster message);

    /** Returns whether a message would be sent now rather than queued in memory. */
    boolean ready();

    /** Requests one more message from the agent. */
    void more();

    /** Closes the stream after sending queued messages. Idempotent. */
    void close();
}
