package dev.covey.master.command.access;

import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.AdminSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.AccessRole;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;

/** Rules shared by the commands on administrators: keep one admin, and close sessions. */
final class Admins {

    /** Maximum sessions closed in one transaction; any others are left to expire. */
    private static final int MOST_SESSIONS = 100;

    private Admins() {}

    /** Refuses if nobody else with the role admin would be left. */
    static void notTheLast(TransactionBuilder builder, Moment moment, Resource<AdminSpec, NoStatus> leaving) {
        boolean another =
                moment.resources().list(Type.ADMIN).stream()
                        .anyMatch(
                                a ->
                                        !a.id().equals(leaving.id())
                                                && a.spec().role() == AccessRole.ADMIN);
        if (leaving.spec().role() == AccessRole.ADMIN && !another) {
            throw Expect.conflict(
                    "last_admin",
                    "Expected another administrator with the role admin, but '"
                            + leaving.name()
                            + "' is the last. Create another one first.");
        }
        builder.expectUnchanged(Key.specPrefix(Kind.ADMIN));
    }

    /** Closes an administrator's sessions, except the given one. */
    static void endSessions(TransactionBuilder builder, Moment moment, String admin, String keep) {
        moment.resources().list(Type.SESSION).stream()
                .filter(s -> s.spec().admin().equals(admin) && !s.id().equals(keep))
                .limit(MOST_SESSIONS)
                .forEach(builder::delete);
    }
}
