package dev.covey.master.platform.requests;

import dev.covey.wire.v1.NodeRequest;
import java.util.function.BooleanSupplier;

/** Sends requests over the sessions of nodes. Safe from any thread; does not block. */
public interface NodeRequestSender {
    /**
     * Sends a request if the node has a session and {@code claim} then returns true. A caller may offer one request
     * repeatedly, and uses the claim to have it sent at most once.
     */
    void offer(String node, NodeRequest request, BooleanSupplier claim);
}
