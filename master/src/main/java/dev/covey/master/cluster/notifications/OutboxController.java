package dev.covey.master.cluster.notifications;

import static dev.covey.master.cluster.notifications.WebhookOutbox.PREFIX;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Delivers the messages of the {@link WebhookOutbox}, oldest first and at least once. Uses a single key. */
public final class OutboxController implements Controller {

    /** About 7 MB. Beyond it, the oldest messages are dropped with a warning. */
    static final int MAX_MESSAGES = 10_000;

    private static final int DROPPED_AT_ONCE = 500;
    private static final String ROW = "e/outbox";

    @Override
    public String name() {
        return "outbox";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(PREFIX, ROW, Key.specPrefix(CoreKinds.CLUSTER));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(PREFIX), ControllerOutput.rows(ROW));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(ROW);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        int waiting = context.untrackedView()
                .keys()
                .list(KeyRange.prefix(Bytes.of(PREFIX)))
                .size();
        if (waiting == 0) {
            return ReconcilePlan.NOTHING;
        }
        Optional<NotificationCursor> stored =
                context.view().get(ROW).map(row -> Json.read(row.value(), NotificationCursor.class));
        NotificationCursor cursor = stored.orElse(new NotificationCursor("", "", "", 0, context.time()));
        if (cursor.isSending() && cursor.epoch().equals(context.epoch())) {
            return follow(cursor, context);
        }
        boolean enabled = context.untrackedResources()
                .ownCluster()
                .filter(own -> WebhookOutbox.isEnabled(own.spec()))
                .isPresent();
        if (!enabled || waiting > MAX_MESSAGES) {
            return drop(enabled, context);
        }
        if (context.time().isBefore(cursor.notBefore())) {
            return ReconcilePlan.later(Duration.between(context.time(), cursor.notBefore()));
        }
        String oldest = context.untrackedView().list(PREFIX, "", 1).getFirst().key();
        return ReconcilePlan.of(
                        context.newTransaction().put(ROW, Json.bytes(cursor.sendingUpTo(oldest, context.epoch()))),
                        "sending a message")
                .with(delivery(oldest, context));
    }

    private static ReconcilePlan follow(NotificationCursor cursor, ReconcileContext context) {
        for (EffectUpdate update : context.news()) {
            if (update instanceof EffectUpdate.Done) {
                return ReconcilePlan.of(
                        context.newTransaction().delete(cursor.sending()).delete(ROW), "a message was delivered");
            }
            if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                return NotificationChannel.WEBHOOK.failed(ROW, cursor, problem.message(), context);
            }
        }
        return ReconcilePlan.NOTHING.with(delivery(cursor.sending(), context));
    }

    private static WebhookEffect delivery(String key, ReconcileContext context) {
        return new WebhookEffect(
                ROW, Json.read(context.view().get(key).orElseThrow().value(), WebhookMessage.class));
    }

    private static ReconcilePlan drop(boolean warns, ReconcileContext context) {
        List<StoreRow> oldest = context.untrackedView().list(PREFIX, "", DROPPED_AT_ONCE);
        TransactionBuilder builder = context.newTransaction()
                .expect(oldest.getFirst().key(), oldest.getFirst().modRevision())
                .delete(ROW);
        oldest.forEach(row -> builder.delete(row.key()));
        if (warns) {
            String text =
                    "Too many users' events wait for the webhook. The oldest %d were dropped.".formatted(oldest.size());
            context.event(builder, new EventSpec(EventSpec.Severity.WARNING, "user_events_dropped", "", text));
        }
        return ReconcilePlan.of(builder, "dropping messages");
    }
}
