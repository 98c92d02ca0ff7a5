package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.KindDescription;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.vpn.ImportedAccount;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import java.util.function.UnaryOperator;

/** The writes that import users from another panel, and that retire their imported subscription URLs and secrets. */
public final class ImportedUserWrites {
    private static final String IMPORT = "import";

    private ImportedUserWrites() {}

    /** Adds them to the declaration of users. */
    public static ResourceKind<UserSpec, UserStatus> addTo(
            ResourceKind<UserSpec, UserStatus> users, StoreSealer seals) {
        return users.write(
                        IMPORT,
                        "Creates or updates a user from another panel's data. Only for the role admin.",
                        ImportUserRequest.class,
                        write -> command(write, users, seals))
                .action(
                        new KindDescription.Verb(
                                "retire-link",
                                "Ends the subscription URLs that a user has from another panel.",
                                "has no imported subscription URL any more",
                                "",
                                true),
                        (user, change) -> retire(user, change, ImportedAccount::withoutLink))
                .action(
                        new KindDescription.Verb(
                                "retire-secrets",
                                "Ends the secrets that a user has from another panel.",
                                "has no imported secrets any more",
                                "",
                                true),
                        (user, change) -> retire(user, change, ImportedAccount::withoutSecrets));
    }

    private static Command command(WriteRequest write, ResourceKind<UserSpec, UserStatus> users, StoreSealer seals) {
        ImportUserRequest request = write.body(ImportUserRequest.class);
        return new KindCommand(VpnKinds.USER, IMPORT, context -> {
            if (context.actor().permission() != AccessRole.ADMIN) {
                throw new ProblemException(
                        new Problem.Forbidden("forbidden", "Importing users requires the role admin."));
            }
            return new UserImport(request, context, seals).plan(write.target(), users);
        });
    }

    private static CommandPlan retire(
            Resource<UserSpec, UserStatus> user, ResourceChange change, UnaryOperator<ImportedAccount> without) {
        UserSpec next = user.spec().withImported(user.spec().imported().map(without));
        if (!next.equals(user.spec())) {
            change.builder().update(user, next);
        }
        return change.plan("name " + user.name());
    }
}
