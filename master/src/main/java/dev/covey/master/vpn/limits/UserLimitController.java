package dev.covey.master.vpn.limits;

import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.model.UserStatus.State;
import dev.covey.model.json.EnumNames;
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

/** Enforces users' data limits and expiry dates by writing their status. Its keys are user ids. */
public final class UserLimitController implements Controller {
    private static final String USER = Key.specPrefix(Kind.USER);

    /** Maps counter numbers to ids of users with a limit. Only used to trigger reconciliation. */
    private final Map<Long, String> limited = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "access";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(USER, UsageCounter.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(Kind.USER));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(Kind.USER);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return UsageCounter.number(change.key())
                .map(number -> Optional.ofNullable(limited.get(number)).stream().toList())
                .orElseGet(() -> List.of(change.id()));
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<UserSpec, UserStatus>> user = context.resources().get(Type.USER, key);
        if (user.isEmpty()) {
            limited.values().remove(key);
        }
        return user.map(u -> plan(u, context)).orElse(ReconcilePlan.NOTHING);
    }

    private ReconcilePlan plan(Resource<UserSpec, UserStatus> user, ReconcileContext context) {
        UserSpec spec = user.spec();
        if (spec.settings().dataLimitBytes() > 0) {
            limited.put(spec.number(), user.id());
        } else {
            limited.remove(spec.number());
        }
        State now = evaluate(spec, context);
        ReconcilePlan plan = UserStatus.stateOf(user) == now ? ReconcilePlan.NOTHING : write(user, now, context);
        return spec.settings()
                .expiresAt()
                .filter(at -> context.time().isBefore(at))
                .map(at -> plan.withRequeueAfter(Duration.between(context.time(), at)))
                .orElse(plan);
    }

    private static State evaluate(UserSpec spec, ReconcileContext context) {
        if (!spec.settings().enabled()) {
            return State.DISABLED;
        }
        if (spec.settings()
                .expiresAt()
                .filter(at -> !context.time().isBefore(at))
                .isPresent()) {
            return State.EXPIRED;
        }
        boolean over = spec.settings().dataLimitBytes() > 0
                && UsageCounter.of(context.view(), spec.number()).used(spec.usedOffsetBytes())
                        >= spec.settings().dataLimitBytes();
        return over ? State.LIMITED : State.ACTIVE;
    }

    private static ReconcilePlan write(Resource<UserSpec, UserStatus> user, State now, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        builder.status(user.key(), new UserStatus(now, context.time()));
        String subject = user.key().toString();
        switch (now) {
            case LIMITED ->
                context.event(
                        builder,
                        new EventSpec(
                                Severity.NOTICE,
                                "user_limited",
                                subject,
                                "User '%s' has used up the data limit.".formatted(user.name())));
            case EXPIRED ->
                context.event(
                        builder,
                        new EventSpec(
                                Severity.NOTICE,
                                "user_expired",
                                subject,
                                "User '%s' has expired.".formatted(user.name())));
            case ACTIVE, ON_HOLD, DISABLED -> {}
        }
        return ReconcilePlan.of(builder, user.name() + " is " + EnumNames.of(now));
    }
}
