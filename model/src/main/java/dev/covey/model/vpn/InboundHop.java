package dev.covey.model.vpn;

import dev.covey.model.SealedSecret;

/**
 * One hop of an inbound's chain after the entry: a worker, with the port and keys that the master has chosen for it.
 *
 * @param node its id; the node may have been removed since
 * @param privateKey the sealed X25519 key for Reality, which only this worker gets
 */
public record InboundHop(String node, int port, SealedSecret privateKey, String publicKey, String shortId) {

    /** How many can follow the entry. */
    public static final int MAX = 4;
}
