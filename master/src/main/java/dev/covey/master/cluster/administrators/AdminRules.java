package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;

/** Rules shared by the commands on administrators: keep one admin, and close sessions. */
final class AdminRules {

    /** Maximum sessions closed in one transaction; any others are left to expire. */
    private static final int MAX_SESSIONS = 100;

    private AdminRules() {}

    /** Refuses if nobody else with the role admin would be left. */
    static void notTheLast(TransactionBuilder builder, CommandContext context, Resource<AdminSpec, NoStatus> leaving) {
        boolean another = context.resources().list(Type.ADMIN).stream()
                .anyMatch(a -> !a.id().equals(leaving.id()) && a.spec().role() == AccessRole.ADMIN);
        if (leaving.spec().role() == AccessRole.ADMIN && !another) {
            throw CommandPreconditions.conflict(
                    "last_admin",
                    "'"
                            + leaving.name()
                            + "' is the last administrator with the role admin. Create another one first.");
        }
        builder.expectUnchanged(Key.specPrefix(Kind.ADMIN));
    }

    /** Closes an administrator's sessions, except the given one. */
    static void endSessions(TransactionBuilder builder, CommandContext context, String admin, String keep) {
        context.resources().list(Type.SESSION).stream()
                .filter(s -> s.spec().admin().equals(admin) && !s.id().equals(keep))
                .limit(MAX_SESSIONS)
                .forEach(builder::delete);
    }
}
