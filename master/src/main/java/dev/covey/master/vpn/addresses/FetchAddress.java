package dev.covey.master.vpn.addresses;

import dev.covey.model.ProblemException;
import dev.covey.model.cluster.SubscriptionUrl;
import java.util.Optional;

/**
 * Where a subscription was requested.
 *
 * @param url the subscription URL without its token, as the client has named it. It is untrusted
 * @param imported whether the URL is that of an imported panel, whose path and port Covey's settings do not decide
 * @param node id of the node that has answered; empty while that is the master at hand
 */
public record FetchAddress(String url, boolean imported, String node) {

    /** Returns a copy for the node with this id. */
    public FetchAddress on(String other) {
        return new FetchAddress(url, imported, other);
    }

    /** Returns the parts of the URL; empty if a client has sent a malformed host. */
    Optional<SubscriptionUrl> parsed() {
        try {
            return Optional.of(SubscriptionUrl.parse(url.replaceFirst("^http:", "https:")));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }
}
