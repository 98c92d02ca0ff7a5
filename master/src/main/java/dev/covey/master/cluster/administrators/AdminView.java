package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.vpn.VpnKinds;
import java.util.List;
import java.util.Optional;

/**
 * An administrator as the API returns it.
 *
 * @param totp Whether they have a second factor.
 * @param oidc Whether they log in through OpenID Connect instead of with a password.
 * @param planNames The names of the plans that a reseller is restricted to.
 * @param owned What a reseller has handed out.
 */
public record AdminView(
        @FlattenedFields ResourceHeader header,
        AccessRole role,
        boolean mustChangePassword,
        boolean totp,
        boolean oidc,
        @FlattenedFields ResellerQuota quota,
        List<String> planNames,
        @OmittedIfEmpty Optional<OwnedUsers> owned) {
    /** Builds the view of a stored resource. */
    public static AdminView of(Resource<?, ?> resource, AdminSpec spec, ViewContext context) {
        ResellerQuota quota = spec.quota().orElse(ResellerQuota.NONE);
        return new AdminView(
                ResourceHeader.of(resource),
                spec.role(),
                spec.mustChangePassword(),
                spec.totp().isPresent(),
                spec.oidc().isPresent(),
                quota,
                quota.plans().stream()
                        .map(id -> context.name(VpnKinds.PLAN, id))
                        .toList(),
                spec.role() == AccessRole.RESELLER
                        ? Optional.of(OwnedUsers.of(context.resources().view(), resource.id()))
                        : Optional.empty());
    }
}
