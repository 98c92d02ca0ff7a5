package dev.covey.pki.tls;

/**
 * Receives notable TLS handshake outcomes, for logs and alarms. Called on handshake threads. Anyone who can reach a
 * port can trigger {@link #refused}, so implementations must bound their memory.
 */
public interface TrustEvents {

    /** Called when a member is admitted with a certificate that is expired or not yet valid. */
    void outOfDate(PeerIdentity peer);

    /**
     * Called when a peer is rejected.
     *
     * @param why one sentence without secrets; the only peer-supplied text in it is a node id
     */
    void refused(String why);

    /** Returns a listener that ignores all events. */
    static TrustEvents none() {
        return new TrustEvents() {
            @Override
            public void outOfDate(PeerIdentity peer) {}

            @Override
            public void refused(String why) {}
        };
    }
}
