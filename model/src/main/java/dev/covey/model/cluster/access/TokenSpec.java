package dev.covey.model.cluster.access;

import dev.covey.model.ResourceSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * An API token.
 *
 * @param tokenHash hex SHA-256 of the token
 * @param owner id of the administrator whose role limits the token, and whose account it does not outlive; empty if
 *     root created it
 * @param expiresAt cluster time; absent for never
 */
public record TokenSpec(
        AccessRole role,
        String tokenHash,
        String createdBy,
        String owner,
        TokenScope scope,
        Optional<Instant> expiresAt)
        implements ResourceSpec {}
