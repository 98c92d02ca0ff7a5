package dev.covey.master.vpn.limits;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.units.ByteSizes;
import dev.covey.model.vpn.PlanSpec;
import dev.covey.model.vpn.UserAllowance;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Confines a reseller's writes to their own users and their quota. The check looks at the effect of a write, regardless
 * of which action made it.
 */
public final class UserOwnership {

    private UserOwnership() {}

    /** Returns the settings of a new user, who belongs to the reseller who creates them. */
    public static UserSettings ofNewUser(UserSettings settings, CommandActor actor) {
        return actor.isReseller() ? settings.withOwner(actor.owner()) : settings;
    }

    /** Plans a write to one user together with the index of {@link OwnedUsers}, or refuses it. */
    public static CommandPlan guard(Command command, WriteRequest request, CommandContext context) {
        boolean reseller = context.actor().isReseller();
        if (reseller) {
            checkRequest(request, context);
        }
        CommandPlan plan = command.plan(context);
        String id = plan.subject().id();
        PendingChanges pending = new PendingChanges(context.resources().view());
        pending.add(List.of(), plan.builder().changes());
        Optional<UserSpec> before = context.resources().get(VpnKinds.USER, id).map(Resource::spec);
        Optional<UserSpec> after =
                context.resources().at(pending).get(VpnKinds.USER, id).map(Resource::spec);
        if (reseller && after.isPresent()) {
            checkRoutes(before, after.get(), context.resources());
            checkPlan(before, after.get(), context);
            checkQuota(before, after.get(), plan.builder(), context);
        }
        OwnedUserIndex.index(plan.builder(), before, after);
        return plan;
    }

    private static void checkRequest(WriteRequest request, CommandContext context) {
        if (!request.target().isEmpty()) {
            var _ = context.actor().find(context.resources(), VpnKinds.USER, request.target());
        }
        var account = account(context);
        JsonNode owner = request.json().path("owner");
        FieldChecks.require(
                owner.isMissingNode() || List.of(account.id(), account.name()).contains(owner.asString("")),
                "owner",
                "cannot be changed by a reseller.");
    }

    /** Only administrators let a user into private networks. */
    private static void checkRoutes(Optional<UserSpec> before, UserSpec after, Resources resources) {
        resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound ->
                        !inbound.spec().settings().blocking().allowedNetworks().isEmpty())
                .flatMap(inbound -> resources.get(VpnKinds.ROUTE, inbound.spec().route()).stream())
                .forEach(route -> FieldChecks.require(
                        !mayUse(after, route.id())
                                || before.filter(was -> mayUse(was, route.id())).isPresent(),
                        "routes",
                        "must be a list without '%s', which leads into private networks.".formatted(route.name())));
    }

    private static boolean mayUse(UserSpec user, String route) {
        return user.settings().routes().isEmpty() || user.settings().routes().contains(route);
    }

    /** A restricted reseller sells plans as they are. What an administrator has given a user may stay. */
    private static void checkPlan(Optional<UserSpec> before, UserSpec after, CommandContext context) {
        List<String> plans =
                account(context).spec().quota().orElse(ResellerQuota.NONE).plans();
        Optional<UserSettings> was = before.map(UserSpec::settings);
        List<String> changed = PlanTerms.changedTerms(was, after.settings());
        if (!plans.isEmpty() && resetsUsage(before, after)) {
            throw exceeded("You cannot reset usage, because you may only sell plans.");
        }
        if (!plans.isEmpty()
                && after.topUpBytes() > before.map(UserSpec::topUpBytes).orElse(0L)) {
            throw exceeded("You cannot add data, because you may only sell plans.");
        }
        if (plans.isEmpty() || changed.isEmpty()) {
            return;
        }
        String names = plans.stream()
                .flatMap(id -> context.resources().get(VpnKinds.PLAN, id).stream())
                .map(plan -> "'" + plan.name() + "'")
                .collect(Collectors.joining(", "));
        FieldChecks.require(
                after.settings().plan().filter(plans::contains).isPresent(),
                "plan",
                "must be one that you may sell: " + names + ".");
        PlanSpec plan = context.resources()
                .require(VpnKinds.PLAN, after.settings().plan().orElseThrow())
                .spec();
        boolean isNewPlan = changed.contains("plan");
        long added = before.map(PlanTerms::allowanceOf)
                .map(UserAllowance::addedBytes)
                .orElse(0L);
        for (String field : PlanTerms.exceededTerms(plan, added, after.settings(), context.now())) {
            FieldChecks.require(
                    !isNewPlan && !changed.contains(field),
                    field,
                    "must follow the plan, because you may only sell plans.");
        }
    }

    /** A reseller who is over a lowered quota can still make every change that takes no more of it. */
    private static void checkQuota(
            Optional<UserSpec> before, UserSpec after, TransactionBuilder builder, CommandContext context) {
        var account = account(context);
        ResellerQuota quota = account.spec().quota().orElse(ResellerQuota.NONE);
        long moreBytes = after.inThisPeriod().dataLimitBytes() - OwnedUserIndex.limit(before);
        if (quota.maxDataBytes() > 0) {
            checkLimitHolds(before, after);
        }
        if (quota.equals(ResellerQuota.NONE) || (before.isPresent() && moreBytes <= 0)) {
            return;
        }
        builder.expectUnchanged(OwnedUsers.prefix(account.id()));
        OwnedUsers owned = OwnedUsers.of(context.resources().view(), account.id());
        if (before.isEmpty() && quota.maxUsers() > 0 && owned.users() >= quota.maxUsers()) {
            throw exceeded("You have %d of the %d users that your quota allows. Delete one, or ask an administrator."
                    .formatted(owned.users(), quota.maxUsers()));
        }
        long leftBytes = Math.max(0, quota.maxDataBytes() - owned.dataBytes());
        if (quota.maxDataBytes() > 0 && moreBytes > leftBytes) {
            throw exceeded("Your data quota has only %s left. Lower a limit, or ask an administrator."
                    .formatted(ByteSizes.decimal(leftBytes)));
        }
    }

    /** Refuses the ways in which a user would get more data than their limit counts for. */
    private static void checkLimitHolds(Optional<UserSpec> before, UserSpec after) {
        UserSettings now = after.settings();
        Optional<UserSettings> was = before.map(UserSpec::settings);
        FieldChecks.require(
                now.dataLimitBytes() > 0 || (before.isPresent() && OwnedUserIndex.limit(before) == 0),
                "dataLimitBytes",
                "is required, because you have a data quota.");
        FieldChecks.require(
                now.reset().isEmpty()
                        || now.reset()
                                .equals(was.filter(old -> old.plan().equals(now.plan()))
                                        .flatMap(UserSettings::reset))
                        || now.reset().equals(after.planTerms().flatMap(PlanSpec::reset)),
                "reset",
                "can only come from a plan, because you have a data quota.");
        FieldChecks.require(
                now.resetAnchor().equals(was.flatMap(UserSettings::resetAnchor)),
                "resetAnchor",
                "cannot be set, because you have a data quota.");
        if (resetsUsage(before, after)) {
            throw exceeded("You cannot reset usage, because you have a data quota. Raise the user's limit instead.");
        }
    }

    private static boolean resetsUsage(Optional<UserSpec> before, UserSpec after) {
        return before.filter(old -> after.usedOffsetBytes() > old.usedOffsetBytes())
                .isPresent();
    }

    private static Resource<AdminSpec, NoStatus> account(CommandContext context) {
        return context.resources().require(CoreKinds.ADMIN, context.actor().owner());
    }

    private static ProblemException exceeded(String message) {
        return CommandPreconditions.conflict("reseller_quota", message);
    }
}
