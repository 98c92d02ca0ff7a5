package dev.covey.wire.server;

import dev.covey.wire.v1.FromMaster;

/** The stream on which a master sends session messages to an agent. Non-blocking and thread-safe. */
public interface AgentStream {
    /** Returns the agent's verified identity. */
    AuthenticatedNode caller();

    /** Sends a message, in order. Unsent messages are lost if the connection fails. */
    void send(FromMaster message);

    /** Returns whether a message would be sent now rather than queued in memory. */
    boolean ready();

    /** Requests one more message from the agent. */
    void requestNext();

    /** Closes the stream after sending queued messages. Idempotent. */
    void close();
}
