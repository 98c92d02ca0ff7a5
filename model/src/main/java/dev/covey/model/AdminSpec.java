package dev.covey.model;

/**
 * The account of a cluster administrator.
 *
 * @param passwordHash Argon2id in PHC string format
 * @param mustChangePassword true until an assigned password has been changed
 */
public record AdminSpec(AccessRole role, String passwordHash, boolean mustChangePassword) implements ResourceSpec {

    @Override
    public String toString() {
        return "AdminSpec[role=" + role + "]";
    }
}
