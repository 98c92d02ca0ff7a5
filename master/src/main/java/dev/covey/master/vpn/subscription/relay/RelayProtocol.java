package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.subscription.SubscriptionClient;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.AcmeSettings;
import java.util.List;
import java.util.Optional;

/** The JSON messages that a node posts to a master under its own certificate, and their replies. */
public final class RelayProtocol {

    /** Takes a {@link LookupRequest} and returns a {@link LookupReply}. */
    public static final String LOOKUP = "/v1/subscription-relay/lookup";

    /** Takes a {@link CheckRequest} and returns a {@link CheckReply}. */
    public static final String CHECK = "/v1/subscription-relay/check";

    /** Takes a {@link ListRequest} and returns a {@link ListReply}. */
    public static final String LIST = "/v1/subscription-relay/list";

    /** Takes an empty object and returns an {@link AcmeReply}. */
    public static final String ACME = "/v1/subscription-relay/acme";

    /** The most hashes in one check; they fit into one request body. */
    static final int MAX_HASHES = 2000;

    private RelayProtocol() {}

    /**
     * Asks for the profile of a token.
     *
     * @param logoHash the {@link String#hashCode} of the logo that the node has
     */
    public record LookupRequest(String token, Optional<SubscriptionClient> client, Optional<Integer> logoHash) {
        @Override
        public String toString() {
            return "LookupRequest";
        }
    }

    /**
     * The profile at a revision of the store; absent if the token belongs to nobody.
     *
     * @param logo the seller's logo, if the node has a different logo; an empty text if the seller has removed it
     */
    public record LookupReply(long revision, Optional<RelayedProfile> profile, Optional<String> logo) {}

    /** Asks whether any user has changed since a revision, and which token hashes are invalid. */
    public record CheckRequest(long since, List<String> hashes) {
        /** Refuses too many hashes. */
        public CheckRequest {
            FieldChecks.maxCount("hashes", hashes.size(), MAX_HASHES);
        }
    }

    /** Names the hashes whose users are deleted, revoked or disabled at a revision. */
    public record CheckReply(long revision, boolean usersChanged, List<String> invalid) {}

    /** Asks for the split list that a profile names. */
    public record ListRequest(String digest) {}

    /** The list; absent if it has changed since. */
    public record ListReply(Optional<DestinationSet> list) {}

    /** The node's public address, and the cluster's ACME service if it has one. */
    public record AcmeReply(String publicAddress, Optional<AcmeSettings> acme) {}
}
