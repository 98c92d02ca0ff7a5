package dev.covey.master.vpn.users;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.SearchedFields;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.vpn.addresses.LastFetch;
import dev.covey.master.vpn.addresses.UserRefusals;
import dev.covey.master.vpn.addresses.UserRefusals.UserRefusal;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.vpn.imported.ImportedView;
import dev.covey.master.vpn.limits.OwnedUserIndex;
import dev.covey.master.vpn.limits.PlanTerms;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.limits.UserOwnership;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.access.ResellerVisible;
import dev.covey.model.vpn.UserAllowance;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** VPN users. What an administrator may set is in {@link UserSettings}. */
public final class UserKind {

    private static final String COUNTER = "user";

    /** More than the number of users any cluster creates between two backups. */
    private static final long LEAP = 1_000_000;

    private static final String LINK_HINT = "Get their subscription URL with: covey user link %s";

    private static final Verb DELETE = new Verb(
            "delete",
            "Moves a user to the trash, and closes their connections.",
            "is in the trash",
            "Undo this with: covey trash restore user/%s",
            false);

    private UserKind() {}

    /** Returns the declaration. */
    public static ResourceKind<UserSpec, UserStatus> declare(StoreSealer seals) {
        return ResourceKind.of(VpnKinds.USER, UserView.class, UserView::of)
                .writtenBy(AccessLevel.SUPPORT)
                .live()
                .numerous()
                .openToResellers()
                .guardedBy(UserOwnership::guard)
                .refersTo(VpnKinds.PLAN, user -> user.settings().plan().orElse(""))
                .refersTo(CoreKinds.ADMIN, user -> user.settings().owner().orElse(""))
                .settings(ResourceSettings.within(
                                UserSettings.class,
                                UserSpec::settings,
                                UserSpec::withSettings,
                                (settings, change) -> create(
                                        UserOwnership.ofNewUser(
                                                settings, change.context().actor()),
                                        change,
                                        seals))
                        .completing(PlanTerms::complete))
                .afterCreation(LINK_HINT)
                .delete(DELETE, UserKind::delete)
                .action(
                        new Verb(
                                "reset",
                                "Resets a user's traffic usage to zero.",
                                "had their data usage reset",
                                "",
                                false),
                        UserKind::reset)
                .action(UserTopUps.EXTEND, UserTopUps.ExtendRequest.class, UserTopUps.ExtendRequest::edit)
                .action(UserTopUps.SHORTEN, UserTopUps.ShortenRequest.class, UserTopUps.ShortenRequest::edit)
                .action(UserTopUps.ADD_DATA, UserTopUps.AddDataRequest.class, UserTopUps.AddDataRequest::edit)
                .csv(List.of("dataLimitBytes", "expiresAt", "holdSeconds"), "usedBytes", "status.state")
                .action(
                        new Verb("forget-devices", "Forgets all devices of a user.", "has no devices now", "", false),
                        UserKind::forgetDevices)
                .action(
                        new Verb(
                                "revoke",
                                "Replaces a user's subscription URL and credential.",
                                "has a new subscription URL",
                                LINK_HINT,
                                true),
                        (user, change) -> revoke(user, change, seals))
                .action(
                        new Verb(
                                "rotate",
                                "Replaces a user's credentials and keeps their subscription URL.",
                                "has new credentials",
                                "",
                                true),
                        (user, change) -> rotate(user, change, seals))
                .columns("Manages VPN users and their subscription URLs.", columns());
    }

    private static Column[] columns() {
        return new Column[] {
            Column.of("State", "status.state"),
            Column.of("Used", "usedBytes", ValueFormat.TRAFFIC),
            Column.of("Limit", "dataLimitBytes", ValueFormat.TRAFFIC).orElse("none"),
            Column.of("Expires", "expiresAt", ValueFormat.DATE).orElse("{holdSeconds:seconds} after first use|never"),
            Column.of("Online", "online"),
            Column.of("Top-up", "topUpBytes", ValueFormat.TRAFFIC).detail(),
            Column.of("Last connected", "lastConnection.at", ValueFormat.DATE)
                    .orElse("never")
                    .detail(),
            Column.of("Connected to", "lastConnection.nodeName").detail(),
            Column.of("Last fetched", "lastFetch.at", ValueFormat.DATE)
                    .orElse("never")
                    .detail(),
            Column.of("App", "lastFetch.app").detail(),
            Column.of("Fetched from", "fetchedFrom").detail(),
            Column.of("Refused", "refusals").detail(),
            Column.of("Routes", "routeNames").orElse("all").detail(),
            Column.of("Plan", "planName").detail(),
            Column.of("Owner", "ownerName").detail(),
            Column.of("Telegram id", "telegramId").detail(),
            Column.of("Next reset", "status.nextResetAt", ValueFormat.DATE).detail(),
            Column.of("After first use", "holdSeconds", ValueFormat.SECONDS).detail(),
            Column.of("Imported from", "imported.panel").detail(),
            Column.of("Imported URL", "imported.link").detail(),
            Column.of("Imported secrets", "imported.secrets").detail(),
            Column.of("Note", "note")
        };
    }

    /**
     * Whether a user may connect.
     *
     * @param since When the state last changed.
     * @param nextResetAt When the usage returns to zero.
     */
    public record UserStatusView(
            UserStatus.State state,
            Instant since,
            @OmittedIfEmpty Optional<Instant> nextResetAt) {}

    /**
     * A user's last traffic.
     *
     * @param nodeName The node that carried most of it; empty if that was removed.
     */
    public record LastConnectionView(Instant at, String nodeName) {}

    /**
     * The last request for a user's subscription.
     *
     * @param at A repetition within an hour is not recorded.
     * @param app Its User-Agent; empty if that is unknown.
     */
    public record LastFetchView(Instant at, String app) {}

    /**
     * A VPN user as the API returns it.
     *
     * @param addedBytes The part of the data limit that was bought for every period, and stays with another plan.
     * @param topUpBytes What the user may use on top of the data limit, until the usage is next reset.
     * @param lifted The settings that the plan limits, and that are unlimited for this user.
     * @param fetchedFrom The address at which the user last fetched the subscription, without the token.
     * @param refusals The last refusal for each reason, newest first.
     */
    @SearchedFields({"name", "note", "planName", "ownerName", "telegramId"})
    public record UserView(
            @FlattenedFields ResourceHeader header,
            long number,
            @FlattenedFields UserSettings settings,
            long addedBytes,
            long topUpBytes,
            List<String> lifted,
            long usedBytes,
            long upBytes,
            long downBytes,
            List<String> routeNames,
            @OmittedIfEmpty Optional<String> planName,
            @OmittedIfEmpty Optional<String> ownerName,
            int online,
            @OmittedIfEmpty Optional<String> fetchedFrom,
            @OmittedIfEmpty Optional<LastFetchView> lastFetch,
            @OmittedIfEmpty Optional<LastConnectionView> lastConnection,
            List<UserRefusal> refusals,
            @OmittedIfEmpty Optional<ImportedView> imported,
            UserStatusView status)
            implements ResellerVisible {

        @Override
        public boolean isVisibleTo(String reseller) {
            return settings.owner().equals(Optional.of(reseller));
        }

        /** Builds the view of a stored resource. */
        public static UserView of(Resource<?, ?> resource, UserSpec spec, ViewContext context) {
            UsageCounter counter = UsageCounter.of(context.resources().view(), spec.number());
            Optional<LastFetch> fetch =
                    LastFetch.of(context.resources().view(), resource.id()).filter(LastFetch::isFetched);
            return new UserView(
                    ResourceHeader.of(resource),
                    spec.number(),
                    spec.settings(),
                    spec.allowance().map(UserAllowance::addedBytes).orElse(0L),
                    spec.topUpBytes(),
                    PlanTerms.lifted(spec),
                    counter.used(spec.usedOffsetBytes()),
                    counter.up(),
                    counter.down(),
                    RouteKind.names(spec.settings().routes(), context),
                    spec.settings().plan().map(id -> context.name(VpnKinds.PLAN, id)),
                    spec.settings().owner().map(id -> context.name(CoreKinds.ADMIN, id)),
                    context.isOnline(spec.number()) ? 1 : 0,
                    fetch.map(last -> last.address().url()),
                    fetch.map(last -> new LastFetchView(last.at(), last.app().orElse(""))),
                    counter.last()
                            .map(last -> new LastConnectionView(last.at(), context.name(CoreKinds.NODE, last.node()))),
                    UserRefusals.of(context.resources().view(), resource.id()),
                    ImportedView.of(spec, context),
                    status(resource, spec, counter, context));
        }

        /** The stored state follows a payment only after its answer, so this derives it. */
        private static UserStatusView status(
                Resource<?, ?> resource, UserSpec spec, UsageCounter counter, ViewContext context) {
            Instant now = context.live().time().instant();
            UserStatus.State state = stateOf(spec, counter, context.resources().view(), now);
            spec.settings().expiresAt().ifPresent(context::changesAt);
            Optional<UserStatus> stored = resource.status().map(UserStatus.class::cast);
            Instant since = stored.map(old -> old.state() == state ? old.since() : now)
                    .orElse(resource.meta().createdAt());
            return new UserStatusView(state, since, stored.flatMap(UserStatus::nextResetAt));
        }
    }

    /** Derives a user's state, which the stored one follows. */
    public static UserStatus.State stateOf(UserSpec spec, UsageCounter counter, StoreView view, Instant now) {
        UserStatus.State own = UserStatus.State.of(spec.inThisPeriod(), counter.used(spec.usedOffsetBytes()), now);
        return own.allowsAccess() && OwnedUserIndex.isOwnerOverQuota(view, spec.settings())
                ? UserStatus.State.LIMITED
                : own;
    }

    /**
     * Skips user numbers that may have been assigned after the restored state. Workers may still report traffic for
     * them, which must not be charged to new users.
     */
    public static void skipUserNumbers(TransactionBuilder builder) {
        builder.nextNumber(COUNTER, LEAP);
    }

    private static UserSpec create(UserSettings settings, ResourceChange change, StoreSealer seals) {
        long number = change.builder().nextNumber(COUNTER, 1);
        UserSecrets secrets =
                UserSecrets.make(change.key(), seals, change.context().ids());
        change.builder()
                .put(SecretIndex.SUBSCRIPTION.put(secrets.hash(), change.key().id()));
        return new UserSpec(number, settings, 0, secrets.credential(), secrets.token(), secrets.hash());
    }

    private static CommandPlan delete(Resource<UserSpec, UserStatus> user, ResourceChange change) {
        UserDevices.forgetAll(change.builder(), change.resources().view(), user.id());
        LastFetch.forget(change.builder(), change.resources().view(), user.id());
        change.builder().delete(SecretIndex.SUBSCRIPTION.row(user.spec().subscriptionHash()));
        TrashBin bin = TrashBin.of(change.context(), change.builder(), user, TrashSpec.TrashCause.DELETED);
        bin.copyDeleted();
        bin.copy(user.key().statusRow());
        bin.move(user);
        bin.leave(UsageCounter.row(user.spec().number()));
        bin.describe(entry -> entry.withOwner(user.spec().settings().owner().orElse("")));
        bin.close();
        return change.plan("name " + user.name());
    }

    private static CommandPlan reset(Resource<UserSpec, UserStatus> user, ResourceChange change) {
        long counted =
                UsageCounter.of(change.resources().view(), user.spec().number()).weighted();
        UserSpec next = user.spec().inNextPeriod(counted);
        if (!next.equals(user.spec())) {
            change.builder().update(user, next);
        }
        return change.plan("usage at " + counted + " bytes");
    }

    private static CommandPlan forgetDevices(Resource<UserSpec, UserStatus> user, ResourceChange change) {
        UserDevices.forgetAll(change.builder(), change.resources().view(), user.id());
        return change.plan("name " + user.name());
    }

    private static CommandPlan rotate(Resource<UserSpec, UserStatus> user, ResourceChange change, StoreSealer seals) {
        UserSpec spec = user.spec();
        var credential =
                UserSecrets.make(user.key(), seals, change.context().ids()).credential();
        change.builder().update(user, spec.withSecrets(credential, spec.subscription(), spec.subscriptionHash()));
        return change.plan("name " + user.name());
    }

    private static CommandPlan revoke(Resource<UserSpec, UserStatus> user, ResourceChange change, StoreSealer seals) {
        UserDevices.forgetAll(change.builder(), change.resources().view(), user.id());
        LastFetch.forget(change.builder(), change.resources().view(), user.id());
        UserSecrets secrets =
                UserSecrets.make(user.key(), seals, change.context().ids());
        change.builder()
                .update(user, user.spec().withSecrets(secrets.credential(), secrets.token(), secrets.hash()))
                .delete(SecretIndex.SUBSCRIPTION.row(user.spec().subscriptionHash()))
                .put(SecretIndex.SUBSCRIPTION.put(secrets.hash(), user.id()));
        return change.plan("name " + user.name());
    }
}
