package dev.covey.agent.platform.requests;

import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;

/** Carries out one type of request from a master. It runs on a thread of its own and may block. */
@FunctionalInterface
public interface NodeTask {

    /**
     * Runs the request and returns its exit code, which is 0 unless it runs a user's command.
     *
     * @throws IOException like {@link TaskException}, with a message for users
     */
    int run(NodeRequest request, NodeReplyStream reply) throws TaskException, IOException;
}
