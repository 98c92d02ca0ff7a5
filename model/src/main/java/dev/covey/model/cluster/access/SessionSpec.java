package dev.covey.model.cluster.access;

import dev.covey.model.ResourceSpec;
import java.time.Instant;

/**
 * An administrator's console session. Its id is the hash of the session cookie.
 *
 * @param admin id of the administrator
 * @param csrfHash the hash of the CSRF token that every request must include
 */
public record SessionSpec(String admin, String csrfHash, Instant expiresAt) implements ResourceSpec {}
