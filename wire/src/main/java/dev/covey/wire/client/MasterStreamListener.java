package dev.covey.wire.client;

import dev.covey.wire.v1.FromMaster;

/** Receives a master's messages on an agent. Calls come one at a time, on the connection's threads. */
public interface MasterStreamListener {

    /** Handles a message from the master. */
    void onMessage(FromMaster message);

    /**
     * Called once when the connection closes or fails to open, even after a local close.
     *
     * @param why a human-readable reason
     */
    void closed(String why);
}
