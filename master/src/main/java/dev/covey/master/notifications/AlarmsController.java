package dev.covey.master.notifications;

import dev.covey.model.ClusterStatus;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Emails alarms to the administrators. Alarms raised before mail was configured are skipped. Uses a single key. */
public final class AlarmsController implements Controller {
    /** Delay after the first alarm, so that related alarms share an email. */
    static final Duration BATCH_DELAY = Duration.ofSeconds(10);

    /** Minimum event age; newer events may still be committed out of order. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MAX_EVENTS = 4_000;

    /** Minimum interval between emails. */
    static final Duration MIN_INTERVAL = Duration.ofMinutes(15);

    static final Duration AGAIN_AFTER_FAILURE = Duration.ofMinutes(5);

    private static final String ROW = "e/alarms";
    private static final String EVENTS = Key.specPrefix(Kind.EVENT);

    @Override
    public String name() {
        return "alarms";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(EVENTS, Key.specPrefix(Kind.CLUSTER));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(ROW));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return List.of(ROW);
    }

    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return List.of(ROW);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<StoreRow> row = context.view().get(ROW);
        Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster = new Resources(context.untrackedView())
                .ownCluster()
                .filter(c -> c.spec().mail().isPresent());
        if (cluster.isEmpty()) {
            return row.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(context.newTransaction().delete(ROW), "alarms are mailed no longer");
        }
        return row.map(r -> Json.read(r.value(), AlarmMailCursor.class))
                .map(cursor -> plan(cursor, cluster.get(), context))
                .orElseGet(() -> write(begun(context), context, "alarms are mailed"));
    }

    /** Returns a cursor positioned at the newest event. */
    private static AlarmMailCursor begun(ReconcileContext context) {
        List<StoreRow> events = context.untrackedView().list(EVENTS);
        String newest = events.isEmpty() ? EVENTS : events.getLast().key();
        return new AlarmMailCursor(newest, "", "", context.time(), false);
    }

    private static ReconcilePlan plan(
            AlarmMailCursor cursor, Resource<OwnClusterSpec, ClusterStatus> cluster, ReconcileContext context) {
        if (cursor.isUnderWay()) {
            return goOn(cursor, cluster, context);
        }
        List<Resource<EventSpec, NoStatus>> alarms = alarms(cursor, context);
        if (alarms.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        Instant due = alarms.getFirst().meta().createdAt().plus(BATCH_DELAY);
        Instant from = due.isAfter(cursor.restsUntil()) ? due : cursor.restsUntil();
        if (context.time().isBefore(from)) {
            return ReconcilePlan.later(Duration.between(context.time(), from).plusMillis(1));
        }
        Instant settled = context.time().minus(SETTLED);
        String last = alarms.stream()
                .filter(alarm -> !alarm.meta().createdAt().isAfter(settled))
                .map(alarm -> alarm.key().specRow())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        AlarmMailCursor next = cursor.sending(last, context.epoch());
        return write(next, context, alarms.size() + " alarms are to be mailed")
                .with(emailEffect(next, cluster, context));
    }

    private static ReconcilePlan goOn(
            AlarmMailCursor cursor, Resource<OwnClusterSpec, ClusterStatus> cluster, ReconcileContext context) {
        for (EffectUpdate update : context.news()) {
            if (update instanceof EffectUpdate.Done) {
                return write(cursor.sent(context.time().plus(MIN_INTERVAL)), context, "alarms were mailed");
            }
            if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                return failed(cursor, problem.message(), context);
            }
        }
        MailEffect letter = emailEffect(cursor, cluster, context);
        return cursor.epoch().equals(context.epoch())
                ? ReconcilePlan.NOTHING.with(letter)
                : write(
                                cursor.sending(cursor.sending(), context.epoch()),
                                context,
                                "alarms are mailed again: whether they were is not known")
                        .with(letter);
    }

    /** Records a failure. Consecutive failures emit one event. */
    private static ReconcilePlan failed(AlarmMailCursor cursor, String why, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        builder.put(ROW, Json.bytes(cursor.failed(context.time().plus(AGAIN_AFTER_FAILURE))));
        if (!cursor.failing()) {
            String text = "Alarms cannot be mailed. " + why;
            context.event(builder, new EventSpec(Severity.WARNING, "mail_failed", "", text));
        }
        return ReconcilePlan.of(builder, "alarms could not be mailed").withRequeueAfter(AGAIN_AFTER_FAILURE);
    }

    private static ReconcilePlan write(AlarmMailCursor cursor, ReconcileContext context, String why) {
        return ReconcilePlan.of(context.newTransaction().put(ROW, Json.bytes(cursor)), why);
    }

    /** Returns unsent alarms, oldest first; while an email is in flight, only those in it. */
    private static List<Resource<EventSpec, NoStatus>> alarms(AlarmMailCursor cursor, ReconcileContext context) {
        Resources resources = new Resources(context.untrackedView());
        return context.untrackedView().list(EVENTS, cursor.mailed(), MAX_EVENTS).stream()
                .filter(row -> !cursor.isUnderWay() || row.key().compareTo(cursor.sending()) <= 0)
                .flatMap(row -> resources.get(Type.EVENT, row.id()).stream())
                .filter(event -> event.spec().severity() == Severity.ALARM)
                .toList();
    }

    private static MailEffect emailEffect(
            AlarmMailCursor cursor, Resource<OwnClusterSpec, ClusterStatus> cluster, ReconcileContext context) {
        return new MailEffect(ROW, AlarmDigest.of(alarms(cursor, context), cluster));
    }
}
