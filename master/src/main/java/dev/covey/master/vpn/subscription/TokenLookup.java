package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/** Finds the VPN user that a subscription token belongs to. */
final class TokenLookup {

    private TokenLookup() {}

    /**
     * Returns the token's user. The lookup uses a hash, so its timing reveals nothing about other tokens. The user's
     * own hash must match too, so a stale index row grants no access.
     */
    static Optional<Resource<UserSpec, UserStatus>> find(Resources resources, String token) {
        if (!BearerTokens.isSubscription(token)) {
            return Optional.empty();
        }
        String hash = BearerTokens.hash(token);
        return SecretIndex.SUBSCRIPTION
                .id(resources.view(), hash)
                .flatMap(id -> resources.get(VpnKinds.USER, id))
                .filter(user -> Sha256Digests.constantTimeEquals(user.spec().subscriptionHash(), hash));
    }
}
