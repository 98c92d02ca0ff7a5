package dev.covey.pki.tls;

import org.jspecify.annotations.Nullable;

/** Checks that a TLS client reached the intended node. Replaces host name verification. */
@FunctionalInterface
public interface ExpectedPeer {

    /**
     * Returns whether the peer is the intended one.
     *
     * @param dialled the host name that the client passed to TLS, if any
     */
    boolean is(PeerIdentity peer, @Nullable String dialled);

    /** Any peer that the policy lets in. */
    static ExpectedPeer any() {
        return (peer, dialled) -> true;
    }

    /** The node with this id. */
    static ExpectedPeer node(String id) {
        return (peer, dialled) -> peer.name().id().equals(id);
    }

    /**
     * The node whose {@link ServerNames#ofNode name} is the host name that the client gave to TLS (gRPC: the
     * authority).
     */
    static ExpectedPeer namedByHost() {
        return (peer, dialled) -> ServerNames.ofNode(peer.name().id()).equals(dialled);
    }
}
