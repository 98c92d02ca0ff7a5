package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Rules shared by the commands on administrators. They ensure that one administrator with the role admin remains, and
 * they revoke an administrator's access.
 */
final class AdminRules {

    /** One administrator's sessions; a further login ends the oldest. */
    static final int MAX_SESSIONS = 100;

    /** So many tokens and so many join strings fit into one transaction, beside the sessions. */
    private static final int MAX_DELETED = 250;

    private AdminRules() {}

    /** Refuses if nobody else with the role admin would be left who can log in while the OpenID provider is down. */
    static void notTheLast(TransactionBuilder builder, CommandContext context, Resource<AdminSpec, NoStatus> leaving) {
        boolean another = context.resources().list(CoreKinds.ADMIN).stream()
                .anyMatch(a -> !a.id().equals(leaving.id()) && isLocalAdmin(a.spec()));
        if (isLocalAdmin(leaving.spec()) && !another) {
            throw CommandPreconditions.conflict(
                    "last_admin",
                    "'"
                            + leaving.name()
                            + "' is the last administrator with the role admin and a password. Create another one first.");
        }
        builder.expectUnchanged(Key.specPrefix(CoreKinds.ADMIN));
    }

    private static boolean isLocalAdmin(AdminSpec admin) {
        return admin.role() == AccessRole.ADMIN && admin.oidc().isEmpty();
    }

    /** Refuses to change what the OpenID provider decides for its users. */
    static void requireLocal(Resource<AdminSpec, NoStatus> admin, String what) {
        if (admin.spec().oidc().isPresent()) {
            throw CommandPreconditions.conflict(
                    "oidc_account",
                    "'%s' logs in through OpenID Connect, so the provider decides their %s."
                            .formatted(admin.name(), what));
        }
    }

    /** Closes an administrator's sessions, except the given one. */
    static void endSessions(TransactionBuilder builder, CommandContext context, String admin, String keep) {
        context.resources().list(CoreKinds.SESSION).stream()
                .filter(s -> s.spec().admin().equals(admin) && !s.id().equals(keep))
                .forEach(builder::delete);
    }

    /**
     * Deletes their sessions, tokens and join strings, and returns whether all of them fit into the transaction. The
     * rest are not accepted once their owner is deleted.
     */
    static boolean endAccess(TransactionBuilder builder, CommandContext context, String admin) {
        endSessions(builder, context, admin, "");
        var tokens = context.resources().list(CoreKinds.TOKEN).stream()
                .filter(token -> token.spec().owner().equals(admin))
                .toList();
        var strings = context.resources().list(CoreKinds.JOIN_STRING).stream()
                .filter(string -> string.spec().owner().equals(admin))
                .toList();
        tokens.stream()
                .limit(MAX_DELETED)
                .forEach(token -> builder.delete(token)
                        .delete(SecretIndex.TOKEN.row(token.spec().tokenHash())));
        strings.stream().limit(MAX_DELETED).forEach(builder::delete);
        return Math.max(tokens.size(), strings.size()) <= MAX_DELETED;
    }

    /** Refuses if the account has changed since its password or code was checked. */
    static void requireUnchanged(CommandContext context, Resource<AdminSpec, NoStatus> checked) {
        if (context.resources()
                .get(CoreKinds.ADMIN, checked.id())
                .filter(now -> now.revision() == checked.revision())
                .isEmpty()) {
            throw CommandPreconditions.conflict("account_changed", "The account has just changed. Try again.");
        }
    }
}
