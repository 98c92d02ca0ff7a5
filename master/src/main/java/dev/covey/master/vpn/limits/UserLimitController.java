package dev.covey.master.vpn.limits;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.cluster.administrators.QuotaPeriod;
import dev.covey.master.cluster.notifications.WebhookMessage;
import dev.covey.master.cluster.notifications.WebhookOutbox;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes each user's {@link UserTransition} in one transaction with its events. Its keys are user ids. */
public final class UserLimitController implements Controller {

    private static final String USER = Key.specPrefix(VpnKinds.USER);
    private static final String PLAN = Key.specPrefix(VpnKinds.PLAN);
    private static final String WEBHOOK = Key.specPrefix(CoreKinds.WEBHOOK);
    private static final String CLUSTER = Key.specPrefix(CoreKinds.CLUSTER);

    /** Maps counter numbers to ids of users whom traffic can change. Only used to trigger reconciliation. */
    private final Map<Long, String> metered = new ConcurrentHashMap<>();

    /** The id of this cluster, which saves listing all clusters for each user. */
    private String clusterId = "";

    @Override
    public String name() {
        return "access";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(USER, UsageCounter.PREFIX, PLAN, CLUSTER, WEBHOOK, QuotaPeriod.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.status(VpnKinds.USER),
                ControllerOutput.rows(USER),
                ControllerOutput.rows(OwnedUsers.PREFIX),
                WebhookOutbox.ADDITIONS);
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(VpnKinds.USER);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        if (change.key().startsWith(QuotaPeriod.PREFIX) || change.key().startsWith(WEBHOOK)) {
            return List.of(EVERY_KEY);
        }
        if (change.key().startsWith(PLAN) || change.key().startsWith(CLUSTER)) {
            return change.key().startsWith(PLAN) || change.id().equals(clusterId) ? List.of(EVERY_KEY) : List.of();
        }
        return UsageCounter.number(change.key())
                .map(number -> Optional.ofNullable(metered.get(number)).stream().toList())
                .orElseGet(() -> List.of(change.id()));
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<UserSpec, UserStatus>> user = context.resources().get(VpnKinds.USER, key);
        if (user.isEmpty()) {
            metered.values().remove(key);
        }
        return user.map(u -> plan(u, context)).orElse(ReconcilePlan.NOTHING);
    }

    private ReconcilePlan plan(Resource<UserSpec, UserStatus> user, ReconcileContext context) {
        long number = user.spec().number();
        OwnClusterSpec cluster = cluster(context.untrackedResources());
        List<Long> reminders = cluster.shopSettings().reminderHours();
        UserTransition next = UserTransition.of(
                user,
                PlanTerms.follow(user.spec(), context.resources()),
                UsageCounter.of(context.view(), number),
                OwnedUserIndex.isOwnerOverQuota(context.view(), user.spec().settings()),
                context.time().atZone(cluster.zone()),
                reminders,
                WebhookOutbox.isEnabled(context.untrackedResources()));
        if (next.spec().settings().dataLimitBytes() > 0
                || next.status().unusedAtBytes().isPresent()) {
            metered.put(number, user.id());
        } else {
            metered.remove(number);
        }
        boolean same = next.spec().equals(user.spec()) && next.status().equals(UserTransition.statusOf(user));
        ReconcilePlan plan = same ? ReconcilePlan.NOTHING : write(user, next, context);
        return next.nextChange(context.time(), reminders)
                .map(at -> plan.withRequeueAfter(Duration.between(context.time(), at)))
                .orElse(plan);
    }

    private OwnClusterSpec cluster(Resources resources) {
        var cluster = resources.get(CoreKinds.OWN_CLUSTER, clusterId).or(resources::ownCluster);
        clusterId = cluster.map(Resource::id).orElse("");
        return cluster.map(Resource::spec).orElseGet(() -> OwnClusterSpec.initial(""));
    }

    private static ReconcilePlan write(
            Resource<UserSpec, UserStatus> user, UserTransition next, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        if (!next.spec().equals(user.spec())) {
            builder.update(user, next.spec());
            OwnedUserIndex.index(builder, Optional.of(user.spec()), Optional.of(next.spec()));
        }
        builder.status(user.key(), next.status());
        UserStatus.State state = next.status().state();
        if (state != UserStatus.stateOf(user)) {
            switch (state) {
                case LIMITED -> {
                    if (!next.limitedByOwner()) {
                        context.event(builder, UserEvent.LIMITED.about(user));
                    }
                }
                case EXPIRED -> context.event(builder, UserEvent.EXPIRED.about(user));
                case ACTIVE, ON_HOLD, DISABLED -> {}
            }
        }
        for (int i = 0; i < next.events().size(); i++) {
            WebhookOutbox.add(
                    builder,
                    context.untrackedResources(),
                    new WebhookMessage(
                            context.id(user.id()) + "-" + i,
                            context.time(),
                            next.events().get(i).about(user),
                            Optional.of(describe(user, next, context.untrackedResources()))));
        }
        return ReconcilePlan.of(builder, user.name() + " is " + EnumNames.of(state));
    }

    private static WebhookMessage.Account describe(Resource<?, ?> user, UserTransition next, Resources resources) {
        UserSpec spec = next.spec();
        UserSettings settings = spec.inThisPeriod();
        return new WebhookMessage.Account(
                user.id(),
                user.name(),
                UsageCounter.of(resources.view(), spec.number()).used(spec.usedOffsetBytes()),
                settings.dataLimitBytes(),
                settings.expiresAt(),
                settings.plan()
                        .flatMap(id -> resources.getIfReadable(VpnKinds.PLAN, id))
                        .map(Resource::name),
                settings.owner()
                        .flatMap(id -> resources.get(CoreKinds.ADMIN, id))
                        .map(Resource::name),
                settings.telegramId(),
                next.status().announcedExpiry().map(_ -> UserTransition.reminderHours(next.status())));
    }
}
