package dev.covey.agent.session;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.Errand;
import dev.covey.wire.v1.Said;
import dev.covey.wire.v1.Told;
import java.util.function.Supplier;

/**
 * Receives the active master's requests to this node, such as reading an instance's log. Called on
 * the session's thread.
 */
@FunctionalInterface
public interface NodeRequestListener {

    /** Ignores all requests. */
    NodeRequestListener NONE = (errand, answer) -> {};

    /**
     * Handles a request. Must not block.
     *
     * @param answer opens the reply stream; call it at most once
     */
    void onRequest(Errand errand, Supplier<BlockingBidiStream<Told, Said>> answer);
}
