package dev.covey.agent.platform.session;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.util.function.Supplier;

/**
 * Receives the active master's requests to this node, such as reading an instance's log. Called on the session's
 * thread.
 */
@FunctionalInterface
public interface NodeRequestListener {

    /** Ignores all requests. */
    NodeRequestListener NONE = (request, answer) -> {};

    /**
     * Handles a request. Must not block.
     *
     * @param answer opens the reply stream; call it at most once
     */
    void onRequest(NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer);

    /**
     * Reports that a master has accepted a new session. Must not block.
     *
     * @param calls opens reply streams to that master, which are lost once the session has ended
     */
    default void onSession(Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> calls) {}
}
