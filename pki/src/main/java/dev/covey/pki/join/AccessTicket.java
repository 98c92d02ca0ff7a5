package dev.covey.pki.join;

import dev.covey.model.Sha256Digests;

/**
 * Derives the tickets with which a machine without a certificate gets past a restricted console. A ticket only makes a
 * few public endpoints visible; it authorizes nothing, and does not reveal what it is derived from.
 */
public final class AccessTicket {

    /** The query parameter that holds a ticket. */
    public static final String PARAMETER = "ticket";

    private static final int HEX_DIGITS = 32;

    private AccessTicket() {}

    /** Returns the ticket for installing and joining, from the {@linkplain JoinSecret#hash hash} of a join secret. */
    public static String forJoining(String secretHash) {
        return derive("join", secretHash);
    }

    /** Returns the ticket for asking about a cluster's epoch, which a removed master must still be able to do. */
    public static String forEpoch(String clusterId) {
        return derive("epoch", clusterId);
    }

    /** Returns the query that presents a ticket, with its question mark. */
    public static String query(String ticket) {
        return "?" + PARAMETER + "=" + ticket;
    }

    private static String derive(String purpose, String secret) {
        return Sha256Digests.hex("covey ticket " + purpose + " " + secret).substring(0, HEX_DIGITS);
    }
}
