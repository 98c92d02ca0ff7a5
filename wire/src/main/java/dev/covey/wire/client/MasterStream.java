package dev.covey.wire.client;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;

/** The stream on which an agent sends session messages to a master. Non-blocking and thread-safe. */
public interface MasterStream {

    /** Sends a message, in order. Unsent messages are lost if the connection fails. */
    void send(FromAgent message);

    /** Opens a stream for replying to a node request from this master. The caller closes it. */
    BlockingBidiStream<NodeRequestInput, NodeReply> openReply();

    /**
     * Returns whether the TCP connection is open. The master's machine is up then, even if the handshake is not done.
     */
    boolean isConnected();

    /** Closes the connection immediately. Idempotent. */
    void close();
}
