package dev.covey.model;

import java.util.List;
import java.util.Optional;

/**
 * The account of a cluster administrator.
 *
 * @param passwordHash Argon2id in PHC string format
 * @param mustChangePassword true until an assigned password has been changed
 * @param totp the second factor, if one is set up
 */
public record AdminSpec(AccessRole role, String passwordHash, boolean mustChangePassword, Optional<Totp> totp)
        implements ResourceSpec {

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

    /** Creates an account without a second factor. */
    public AdminSpec(AccessRole role, String passwordHash, boolean mustChangePassword) {
        this(role, passwordHash, mustChangePassword, Optional.empty());
    }

    /** Returns a copy with another second factor, or none. */
    public AdminSpec withTotp(Optional<Totp> other) {
        return new AdminSpec(role, passwordHash, mustChangePassword, other);
    }

    @Override
    public String toString() {
        return "AdminSpec[role=" + role + "]";
    }
}
