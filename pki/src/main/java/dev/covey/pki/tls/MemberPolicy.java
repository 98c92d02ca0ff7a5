package dev.covey.pki.tls;

/**
 * Decides during each TLS handshake whether a peer is a cluster member. It runs on the handshake thread, so it must
 * answer from memory, and it must compare the pinned key as well as the id.
 */
@FunctionalInterface
public interface MemberPolicy {

    /** Decides whether to admit a peer whose certificate has been verified. */
    Verdict evaluate(PeerIdentity peer);

    /**
     * Returns whether the peer's key is pinned for its node. If so, a certificate from a retired CA is accepted: the
     * node was offline during the rotation.
     */
    default boolean pins(PeerIdentity peer) {
        return false;
    }

    /** The policy's decision. */
    sealed interface Verdict {}

    /** Admits the peer. */
    record Allowed() implements Verdict {}

    /**
     * Rejects the peer.
     *
     * @param reason for the local log; never sent to the peer
     */
    record Denied(String reason) implements Verdict {}

    /** Admits the peer. */
    static Verdict allowed() {
        return new Allowed();
    }

    /** Rejects the peer. */
    static Verdict denied(String reason) {
        return new Denied(reason);
    }
}
