package dev.covey.master.cluster.administrators;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.Resource;

/**
 * An administrator as the API returns it.
 *
 * @param totp Whether they have a second factor.
 * @param oidc Whether they log in through OpenID Connect instead of with a password.
 */
public record AdminView(
        @JsonUnwrapped ResourceHeader header, AccessRole role, boolean mustChangePassword, boolean totp, boolean oidc) {
    /** Builds the view of a stored resource. */
    public static AdminView of(Resource<?, ?> resource, AdminSpec spec) {
        return new AdminView(
                ResourceHeader.of(resource),
                spec.role(),
                spec.mustChangePassword(),
                spec.totp().isPresent(),
                spec.oidc().isPresent());
    }
}
