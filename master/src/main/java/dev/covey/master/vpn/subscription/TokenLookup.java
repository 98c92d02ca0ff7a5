package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.Sha256Digests;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/** Finds the VPN user that a subscription token belongs to. */
final class TokenLookup {

    private TokenLookup() {}

    /**
     * Returns the token's user. The lookup uses a hash, so its timing reveals nothing about other tokens. The user's
     * own hash must match too, so a stale index row grants no access.
     */
    static Optional<Resource<UserSpec, UserStatus>> find(StoreView view, String token) {
        if (!BearerTokens.isSubscription(token)) {
            return Optional.empty();
        }
        String hash = BearerTokens.hash(token);
        return SecretIndex.SUBSCRIPTION
                .id(view, hash)
                .flatMap(id -> new Resources(view).get(VpnKinds.USER, id))
                .filter(user -> Sha256Digests.constantTimeEquals(user.spec().subscriptionHash(), hash));
    }
}
