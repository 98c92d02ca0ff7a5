package dev.covey.master.vpn.users;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.vpn.limits.UserOwnership;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import java.util.Optional;

/** Brings a VPN user back from the trash, with the same subscription URL, credentials, devices and usage. */
public record UserRestorer() implements TrashRestorer {
    @Override
    public boolean handles(TrashSpec entry) {
        return entry.isOf(VpnKinds.USER);
    }

    /** A reseller finds only their own entries. */
    @Override
    public void requireRole(CommandActor actor) {
        if (!actor.isReseller()) {
            actor.require(AccessRole.SUPPORT);
        }
    }

    @Override
    public Key restore(TrashRestore restore) {
        var user = restore.subject(VpnKinds.USER);
        UserSpec spec = withoutDeletedReferences(user.spec(), restore);
        String name = restore.subjectName(VpnKinds.USER);
        Command creation = new KindCommand(
                VpnKinds.USER,
                "restore",
                context -> CommandPlan.of(
                        context.newTransaction()
                                .expectUnchanged(Key.specPrefix(VpnKinds.PLAN))
                                .expectUnchanged(Key.specPrefix(CoreKinds.ADMIN))
                                .create(user.meta().named(name).next(), spec),
                        user.key(),
                        ""));
        restore.add(UserOwnership.guard(creation, WriteRequest.of("", Json.object()), restore.context())
                .builder());
        restore.putBackRows(_ -> true);
        return user.key();
    }

    /** The user's settings have the plan's terms, so the limits stay. */
    private static UserSpec withoutDeletedReferences(UserSpec user, TrashRestore restore) {
        UserSpec next = user;
        if (user.settings()
                .plan()
                .filter(id -> !restore.resources().exists(VpnKinds.PLAN, id))
                .isPresent()) {
            restore.note("The user's plan was deleted. The user keeps its limits.");
            next = next.withSettings(next.settings().withPlan(Optional.empty())).withPlanTerms(Optional.empty());
        }
        if (user.settings()
                .owner()
                .filter(id -> !restore.resources().exists(CoreKinds.ADMIN, id))
                .isPresent()) {
            restore.note("The user's reseller was deleted, so the user has no owner now.");
            next = next.withSettings(next.settings().withOwner(Optional.empty()));
        }
        return next;
    }
}
