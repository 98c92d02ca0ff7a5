package dev.covey.model.cluster.access;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The account of a cluster administrator.
 *
 * @param passwordHash Argon2id in PHC string format; empty with {@code oidc}
 * @param mustChangePassword true until an assigned password has been changed
 * @param totp the second factor, if one is set up
 * @param oidc present if they log in through the OpenID provider, and then only in that way
 * @param quota how many users and how much data they may allocate as a reseller, if that is limited
 */
@Copyable
public record AdminSpec(
        AccessRole role,
        String passwordHash,
        boolean mustChangePassword,
        Optional<Totp> totp,
        Optional<OidcIdentity> oidc,
        Optional<ResellerQuota> quota)
        implements ResourceSpec, AdminSpecBuilder.With {

    /**
     * A second factor of time-based one-time passwords.
     *
     * @param key sealed, in base32
     * @param lastStep the time step of the last accepted code, which is not accepted again
     * @param recoveryHashes hex SHA-256 of each unused recovery code
     */
    public record Totp(SealedSecret key, long lastStep, List<String> recoveryHashes) {
        public Totp {
            recoveryHashes = List.copyOf(recoveryHashes);
        }
    }

    /**
     * A user of an OpenID provider.
     *
     * @param hash hex SHA-256 of the issuer and the subject, which together never change
     * @param groups those of their groups that had a role at their last login
     */
    public record OidcIdentity(String issuer, String hash, List<String> groups) {

        public OidcIdentity {
            groups = List.copyOf(groups);
        }
    }

    /** Returns the account of a provider's user. */
    public static AdminSpec of(AccessRole role, OidcIdentity identity) {
        return new AdminSpec(role, "", false, Optional.empty(), Optional.of(identity), Optional.empty());
    }

    /** Returns whether they log in with a password and have no second factor. A provider asks for its own. */
    public boolean hasOnlyPassword() {
        return totp.isEmpty() && oidc.isEmpty();
    }

    /**
     * Returns a copy with a changed quota.
     *
     * @throws ProblemException if that limits an account that is no reseller
     */
    public AdminSpec withQuota(UnaryOperator<ResellerQuota> change) {
        ResellerQuota was = quota.filter(_ -> role == AccessRole.RESELLER).orElse(ResellerQuota.NONE);
        Optional<ResellerQuota> next = Optional.of(change.apply(was)).filter(each -> !each.equals(ResellerQuota.NONE));
        FieldChecks.require(next.isEmpty() || role == AccessRole.RESELLER, "role", "must be reseller for a quota.");
        return with().role(role).quota(next).build();
    }

    /** Creates an account without a second factor. */
    public AdminSpec(AccessRole role, String passwordHash, boolean mustChangePassword) {
        this(role, passwordHash, mustChangePassword, Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Override
    public String toString() {
        return "AdminSpec[role=" + role + "]";
    }
}
