package dev.covey.master.notifications;

import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WebhookSettings;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Delivers events to the cluster's webhook. Its one key stands for all of them. What happened before it was set up is
 * not told.
 */
public final class WebhookController implements Controller {

    /** Minimum event age; newer events may still be committed out of order. */
    static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MAX_EVENTS = 4_000;

    /** Events with this reason are never delivered, to avoid a feedback loop. */
    private static final String FAILED = "webhook_failed";

    private static final String ROW = "e/webhook";
    private static final String EVENTS = Key.specPrefix(Kind.EVENT);

    @Override
    public String name() {
        return "webhook";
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
        Optional<WebhookSettings> settings = new Resources(context.untrackedView())
                .ownCluster()
                .flatMap(c -> c.spec().webhook());
        if (settings.isEmpty()) {
            return row.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(context.newTransaction().delete(ROW), "the webhook is disabled");
        }
        return row.map(r -> Json.read(r.value(), WebhookCursor.class))
                .map(cursor -> cursor.isUnderWay()
                        ? goOn(cursor, context)
                        : next(cursor, settings.get().severity(), context))
                .orElseGet(() -> write(begun(context), context, "the webhook is enabled"));
    }

    /** Returns a cursor positioned at the newest event. */
    private static WebhookCursor begun(ReconcileContext context) {
        List<StoreRow> events = context.untrackedView().list(EVENTS);
        String newest = events.isEmpty() ? EVENTS : events.getLast().key();
        return new WebhookCursor(newest, "", "", 0, context.time());
    }

    private static ReconcilePlan next(WebhookCursor cursor, Severity least, ReconcileContext context) {
        Resources resources = new Resources(context.untrackedView());
        Optional<Resource<EventSpec, NoStatus>> event =
                context.untrackedView().list(EVENTS, cursor.told(), MAX_EVENTS).stream()
                        .flatMap(row -> resources.get(Type.EVENT, row.id()).stream())
                        .filter(e -> e.spec().severity().compareTo(least) >= 0)
                        .filter(e -> !e.spec().reason().equals(FAILED))
                        .findFirst();
        if (event.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        Instant settled = event.get().meta().createdAt().plus(SETTLED);
        Instant due = settled.isAfter(cursor.notBefore()) ? settled : cursor.notBefore();
        if (context.time().isBefore(due)) {
            return ReconcilePlan.later(Duration.between(context.time(), due).plusMillis(1));
        }
        WebhookCursor telling = cursor.telling(event.get().key().specRow(), context.epoch());
        return write(telling, context, "delivering an event")
                .with(new WebhookEffect(ROW, WebhookMessage.of(event.get())));
    }

    private static ReconcilePlan goOn(WebhookCursor cursor, ReconcileContext context) {
        for (EffectUpdate update : context.news()) {
            if (update instanceof EffectUpdate.Done) {
                return passed(cursor, context, "an event was delivered");
            }
            if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                return failed(cursor, problem.message(), context);
            }
        }
        Optional<WebhookEffect> message = context.untrackedView()
                .get(cursor.telling())
                .flatMap(row -> new Resources(context.untrackedView()).get(Type.EVENT, row.id()))
                .map(event -> new WebhookEffect(ROW, WebhookMessage.of(event)));
        if (message.isEmpty()) {
            return passed(cursor, context, "an event was pruned before delivery");
        }
        return cursor.epoch().equals(context.epoch())
                ? ReconcilePlan.NOTHING.with(message.get())
                : write(
                                cursor.telling(cursor.telling(), context.epoch()),
                                context,
                                "redelivering an event with an unknown outcome")
                        .with(message.get());
    }

    /** Advances the cursor and checks for more events immediately. */
    private static ReconcilePlan passed(WebhookCursor cursor, ReconcileContext context, String why) {
        return write(cursor.taken(context.time()), context, why).withRequeueAfter(Duration.ofMillis(1));
    }

    /** Records a failure. Consecutive failures emit one event. */
    private static ReconcilePlan failed(WebhookCursor cursor, String why, ReconcileContext context) {
        WebhookCursor next = cursor.failed(context.time());
        TransactionBuilder builder = context.newTransaction();
        builder.put(ROW, Json.bytes(next));
        if (cursor.failures() == 0) {
            String text = "Cannot deliver an event to the webhook. " + why;
            context.event(builder, new EventSpec(Severity.WARNING, FAILED, "", text));
        }
        return ReconcilePlan.of(builder, "an event could not be delivered")
                .withRequeueAfter(Duration.between(context.time(), next.notBefore()));
    }

    private static ReconcilePlan write(WebhookCursor cursor, ReconcileContext context, String why) {
        return ReconcilePlan.of(context.newTransaction().put(ROW, Json.bytes(cursor)), why);
    }
}
