package dev.covey.wire.client;

import dev.covey.model.net.HostPort;

/** Opens an agent's connections to masters. Non-blocking and thread-safe. */
@FunctionalInterface
public interface MasterDialer {

    /**
     * Starts connecting and returns immediately. Messages are queued until the connection is established; a failure is
     * reported to the listener as a close.
     *
     * @param master the node id that the master's certificate must have
     */
    MasterStream dial(String master, HostPort address, MasterStreamListener listener);
}
