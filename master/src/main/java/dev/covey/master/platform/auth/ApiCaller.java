package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.model.cluster.access.AccessRole;
import java.util.Optional;

/**
 * The authenticated sender of an API request.
 *
 * @param session present for browsers
 * @param forwarded true if another master forwarded the request on the actor's behalf
 */
public record ApiCaller(CommandActor actor, Optional<Session> session, boolean forwarded) {

    /**
     * A browser's session.
     *
     * @param id hex SHA-256 of the cookie's value
     * @param admin id of the administrator
     * @param mustChangePassword true until a generated password is replaced
     * @param mustSetUpTotp true while the administrator lacks a second factor that the cluster requires
     */
    public record Session(String id, String admin, boolean mustChangePassword, boolean mustSetUpTotp) {}

    /** Returns whether the caller has the admin role. */
    public boolean isAdmin() {
        return actor.permission() == AccessRole.ADMIN;
    }
}
