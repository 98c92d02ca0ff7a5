package dev.covey.master.vpn.limits;

import dev.covey.master.cluster.administrators.OwnerTraffic;
import dev.covey.master.cluster.administrators.QuotaPeriod;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the real traffic of each reseller's users with the data quota, and starts each {@link QuotaPeriod}. Its keys
 * are administrators' ids.
 */
public final class ResellerQuotaController implements Controller {

    @Override
    public String name() {
        return "reseller-quotas";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.ADMIN), OwnerTraffic.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(QuotaPeriod.PREFIX), ControllerOutput.rows(OwnerTraffic.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return Stream.of(Key.specPrefix(CoreKinds.ADMIN), OwnerTraffic.PREFIX, QuotaPeriod.PREFIX)
                .flatMap(prefix -> resources.view().list(prefix).stream())
                .map(StoreRow::id)
                .distinct()
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String id, ReconcileContext context) {
        var admin = context.resources().get(CoreKinds.ADMIN, id);
        Optional<ResellerQuota> quota =
                admin.flatMap(found -> found.spec().quota()).filter(each -> each.maxDataBytes() > 0);
        if (quota.isPresent()) {
            return count(admin.orElseThrow(), quota.get(), context);
        }
        TransactionBuilder builder = context.newTransaction();
        context.view().get(QuotaPeriod.PREFIX + id).ifPresent(row -> builder.delete(row.key()));
        if (admin.isEmpty()) {
            context.view().get(OwnerTraffic.PREFIX + id).ifPresent(row -> builder.delete(row.key()));
        }
        return ReconcilePlan.of(builder, "the account has no data quota");
    }

    private static ReconcilePlan count(Resource<?, ?> admin, ResellerQuota quota, ReconcileContext context) {
        ZoneId zone = context.untrackedResources().timeZone();
        Function<QuotaPeriod, Optional<Instant>> end = period -> quota.schedule()
                .map(schedule -> schedule.next(
                        period.startedAt().atZone(zone), admin.meta().createdAt()));
        long traffic = OwnerTraffic.of(context.view(), admin.id());
        Optional<QuotaPeriod> was = QuotaPeriod.of(context.view(), admin.id());
        QuotaPeriod period = was.filter(
                        old -> end.apply(old).map(context.time()::isBefore).orElse(true))
                .orElse(new QuotaPeriod(traffic, context.time(), QuotaPeriod.Level.LOW));
        var level = QuotaPeriod.Level.of(traffic - period.offsetBytes(), quota.maxDataBytes());
        var next = new QuotaPeriod(period.offsetBytes(), period.startedAt(), level);
        TransactionBuilder builder = context.newTransaction();
        if (!was.equals(Optional.of(next))) {
            builder.put(QuotaPeriod.PREFIX + admin.id(), next);
        }
        if (level.compareTo(period.level()) > 0) {
            context.event(builder, event(admin, level));
        }
        ReconcilePlan plan = ReconcilePlan.of(builder, "the quota's use is " + EnumNames.of(level));
        return end.apply(next)
                .map(at -> plan.withRequeueAfter(Duration.between(context.time(), at)))
                .orElse(plan);
    }

    private static EventSpec event(Resource<?, ?> admin, QuotaPeriod.Level level) {
        boolean exhausted = level == QuotaPeriod.Level.EXHAUSTED;
        return new EventSpec(
                EventSpec.Severity.WARNING,
                exhausted ? "reseller_quota_exhausted" : "reseller_quota_high",
                admin.key().toString(),
                "The users of reseller '%s' have used %s."
                        .formatted(
                                admin.name(),
                                exhausted
                                        ? "up the data quota. They cannot connect until its next period, or until you raise it"
                                        : "80 % of the data quota"));
    }
}
