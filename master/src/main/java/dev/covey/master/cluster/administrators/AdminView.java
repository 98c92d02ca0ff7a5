package dev.covey.master.cluster.administrators;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.vpn.limits.OwnedUsers;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.ResellerQuota;
import dev.covey.model.Resource;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * An administrator as the API returns it.
 *
 * @param totp Whether they have a second factor.
 * @param oidc Whether they log in through OpenID Connect instead of with a password.
 * @param maxUsers How many users a reseller may have; 0 for any number.
 * @param maxDataBytes The largest sum of the data limits of a reseller's users; 0 for any.
 * @param owned What a reseller has handed out.
 */
public record AdminView(
        @JsonUnwrapped ResourceHeader header,
        AccessRole role,
        boolean mustChangePassword,
        boolean totp,
        boolean oidc,
        int maxUsers,
        long maxDataBytes,
        @OmittedIfEmpty Optional<OwnedUsers> owned) {
    /** Builds the view of a stored resource. */
    public static AdminView of(Resource<?, ?> resource, AdminSpec spec, StoreView view) {
        ResellerQuota quota = spec.quota().orElse(ResellerQuota.NONE);
        return new AdminView(
                ResourceHeader.of(resource),
                spec.role(),
                spec.mustChangePassword(),
                spec.totp().isPresent(),
                spec.oidc().isPresent(),
                quota.maxUsers(),
                quota.maxDataBytes(),
                spec.role() == AccessRole.RESELLER
                        ? Optional.of(OwnedUsers.of(view, resource.id()))
                        : Optional.empty());
    }
}
