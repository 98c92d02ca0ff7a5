package dev.covey.model;

import java.util.List;
import java.util.Optional;

/**
 * How a linked cluster is asked from here.
 *
 * @param addresses where its masters serve the API, 1-8; the first that answers is asked
 * @param caDigest SHA-256 of its authority's certificate in DER, 64 lower-case hexadecimal digits
 * @param token sealed; absent once the cluster is archived: it is not asked any more
 */
public record RemoteCluster(List<Endpoint> addresses, String caDigest, Optional<Sealed> token) {

    private static final int MOST_ADDRESSES = 8;

    public RemoteCluster {
        addresses = List.copyOf(addresses);
        Check.range("addresses", addresses.size(), 1, MOST_ADDRESSES);
        Check.that(
                caDigest.matches("[0-9a-f]{64}"),
                "caDigest",
                "sha256: and 64 hexadecimal digits, as printed by 'covey cluster show' on that"
                        + " cluster",
                caDigest);
    }

    /** Whether only its card is left here. */
    public boolean archived() {
        return token.isEmpty();
    }

    /** The same without what opens it. */
    public RemoteCluster archive() {
        return new RemoteCluster(addresses, caDigest, Optional.empty());
    }
}
