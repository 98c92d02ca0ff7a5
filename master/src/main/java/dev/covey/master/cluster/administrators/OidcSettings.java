package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How people log in through an OpenID provider, in the row {@code a/oidc}.
 *
 * @param groupsClaim the claim that lists a user's groups
 */
@StoredAt(OidcSettings.ROW)
record OidcSettings(
        Provider provider, String clientId, SealedSecret clientSecret, String groupsClaim, List<GroupRole> roles) {

    static final String ROW = "a/oidc";

    /**
     * What the provider's discovery document said when the settings were saved.
     *
     * @param scopes those that Covey asks for
     * @param basic whether the client secret goes into the Authorization header, or else into the body
     */
    record Provider(
            String issuer,
            String authorizationUrl,
            String tokenUrl,
            String keysUrl,
            Optional<String> userInfoUrl,
            List<String> scopes,
            boolean basic) {}

    /**
     * The role of a group's members.
     *
     * @param group Exactly as the provider names it.
     * @param role Somebody in several groups gets the first of admin, operator, support and viewer.
     */
    record GroupRole(String group, AccessRole role) {

        GroupRole {
            FieldChecks.require(
                    role != AccessRole.RESELLER,
                    "roles",
                    "cannot include reseller. Create each reseller with a quota.");
        }
    }

    /** Google sends no groups, so its users get their roles by address. */
    static String usualClaim(String issuer) {
        return issuer.equals("https://accounts.google.com") ? "email" : "groups";
    }

    static Optional<OidcSettings> of(Resources resources) {
        return resources.view().get(ROW).map(row -> row.decode(OidcSettings.class));
    }

    static OidcSettings require(Resources resources) {
        return of(resources)
                .orElseThrow(
                        () -> CommandPreconditions.conflict("no_oidc", "Login through OpenID Connect is not set up."));
    }

    /** Returns the account that a user gets; empty if they are another provider's, or no group gives them a role. */
    Optional<AdminSpec> accountOf(AdminSpec.OidcIdentity user) {
        List<GroupRole> matching = roles.stream()
                .filter(each ->
                        user.issuer().equals(provider.issuer()) && user.groups().contains(each.group()))
                .toList();
        var stored = new AdminSpec.OidcIdentity(
                user.issuer(),
                user.hash(),
                matching.stream().map(GroupRole::group).toList());
        return matching.stream()
                .map(GroupRole::role)
                .min(Comparator.naturalOrder())
                .map(role -> AdminSpec.of(role, stored));
    }
}
