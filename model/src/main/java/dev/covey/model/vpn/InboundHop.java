package dev.covey.model.vpn;

import dev.covey.model.SealedSecret;

/**
 * What the master has chosen for a worker that an inbound's traffic passes after its entry.
 *
 * @param node its id; the node may have been removed since
 * @param privateKey the sealed X25519 key for Reality, which only this worker gets
 */
public record InboundHop(String node, int port, SealedSecret privateKey, String publicKey, String shortId) {

    /** How many can follow the entry. */
    public static final int MAX = 4;
}
