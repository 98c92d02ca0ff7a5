package dev.covey.agent.vpn.egress;

import dev.covey.model.FieldChecks;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.wire.v1.ChainItem;
import dev.covey.wire.v1.NextHopItem;
import java.util.Optional;

/**
 * A listener's place in a chain of hops (decision 66). {@code toString} omits the credentials.
 *
 * @param credential the UUID with which the previous hop logs in; empty at the entry
 * @param next empty at the exit, and at an entry that has lost a hop
 */
public record ChainPosition(String credential, Optional<NextHopItem> next) {

    /** Checks the next hop: the core compiles all outbounds at once, so a malformed one would stop the others. */
    public ChainPosition {
        next.ifPresent(hop -> {
            FieldChecks.host("hop", hop.getHost());
            FieldChecks.port("hopPort", hop.getPort());
            options(hop).checkFits(ProtocolStack.DEFAULT);
            FieldChecks.require(
                    hop.getPublicKey().matches("[A-Za-z0-9_-]{43}")
                            && hop.getShortId().matches("([0-9a-f]{2}){1,8}")
                            && hop.getCredential().matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"),
                    "hop",
                    "has a malformed key.");
        });
    }

    static ChainPosition of(ChainItem item) {
        return new ChainPosition(item.getCredential(), item.hasNext() ? Optional.of(item.getNext()) : Optional.empty());
    }

    /** Returns the options of the connections to a hop. */
    public static ConnectionOptions options(NextHopItem hop) {
        return hop.getFingerprint().isEmpty()
                ? ConnectionOptions.DEFAULT
                : ConnectionOptions.DEFAULT.withFingerprint(hop.getFingerprint());
    }

    /** Returns whether users connect here, instead of another hop. */
    public boolean isEntry() {
        return credential.isEmpty();
    }

    @Override
    public String toString() {
        return "ChainPosition[next=" + next.map(NextHopItem::getHost) + "]";
    }
}
