package dev.covey.runtime.quorum;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostPort;
import java.util.List;

/**
 * The id and addresses of a Raft group member.
 *
 * @param node its node id
 * @param addresses its peer addresses in order of preference; up to 8
 */
public record PeerSpec(String node, List<HostPort> addresses) {

    /** Maximum number of addresses: one per network link. */
    public static final int MAX_ADDRESSES = 8;

    public PeerSpec {
        addresses = List.copyOf(addresses);
        FieldChecks.id("node", node);
        FieldChecks.range("addresses", addresses.size(), 0, MAX_ADDRESSES);
    }

    /** A member with one address. */
    public static PeerSpec of(String node, HostPort address) {
        return new PeerSpec(node, List.of(address));
    }
}
