package dev.covey.agent.guests.network;

import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.util.List;

/**
 * Connects this node's private networks to other nodes through tunnels. Calls block; only {@link #key} is thread-safe.
 */
public interface TunnelDriver {

    /** Returns this node's public key in base64; empty if it cannot create tunnels. Thread-safe. */
    String key();

    /**
     * Configures tunnels for exactly these network segments. Idempotent.
     *
     * @param now monotonic nanoseconds
     * @return false if it must be called again shortly to finish
     */
    boolean reconcile(List<SegmentItem> segments, long now) throws IOException;

    /** Takes a network's bridge down with its routes. Docker keeps a bridge after its containers have stopped. */
    void disconnect(SegmentItem segment) throws IOException;
}
