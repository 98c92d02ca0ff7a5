package dev.covey.runtime.quorum;

import dev.covey.model.Check;
import dev.covey.model.Endpoint;
import java.util.List;

/**
 * The id and addresses of a Raft group member.
 *
 * @param node its node id
 * @param addresses its peer addresses in order of preference; up to 8
 */
public record PeerSpec(String node, List<Endpoint> addresses) {

    /** Maximum number of addresses: one per link. */
    public static final int MOST_ADDRESSES = 8;

    public PeerSpec {
        addresses = List.copyOf(addresses);
        Check.id("node", node);
        Check.range("addresses", addresses.size(), 0, MOST_ADDRESSES);
    }

    /** A member with one address. */
    public static PeerSpec of(String node, Endpoint address) {
        return new PeerSpec(node, List.of(address));
    }
}
