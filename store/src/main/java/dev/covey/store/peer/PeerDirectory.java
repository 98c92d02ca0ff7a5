package dev.covey.store.peer;

import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** What the store needs to know about other nodes. Must be thread-safe and quick. */
public interface PeerDirectory {

    /** Returns the TLS context of both sides. Its trust manager decides which nodes may connect. */
    SSLContext tls();

    /** Returns where a node listens according to this member's rows, best address first. */
    List<HostPort> addresses(String node);

    /** Returns the address to connect to, given an address that a node advertises. The two may differ behind NAT. */
    default HostPort route(String node, HostPort advertised) {
        return advertised;
    }

    /** Returns a local port that carries connections to a node over several network links, if any. */
    Optional<HostPort> proxy(String node);

    /** Returns whether a node was removed and must lose the connections that it has. */
    boolean isRemoved(String node);
}
