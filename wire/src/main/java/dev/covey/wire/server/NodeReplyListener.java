package dev.covey.wire.server;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;

/** Receives, on a master, the streams in which agents reply to node requests. */
@FunctionalInterface
public interface NodeReplyListener {

    /** Handles a new reply stream. Must not block; the receiver closes the stream. */
    void onReply(String node, BlockingBidiStream<NodeReply, NodeRequestInput> stream);
}
