package dev.covey.master.cluster.notifications;

import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Delivers the messages of the {@link WebhookOutbox}, oldest first and at least once. Its keys are the ids of webhooks.
 */
public final class OutboxController implements Controller {
    /** About 7 MB for one webhook. Beyond it, the oldest messages are dropped with a warning. */
    static final int MAX_MESSAGES = 10_000;

    /** The prefix of the rows of the webhooks' cursors. */
    static final String CURSORS = "e/outbox/";

    private static final int DROPPED_AT_ONCE = 500;

    @Override
    public String name() {
        return "outbox";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(WebhookOutbox.PREFIX, CURSORS, Key.specPrefix(CoreKinds.WEBHOOK));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.rows(WebhookOutbox.PREFIX),
                ControllerOutput.rows(CURSORS),
                ControllerOutput.rows(WebhookKind.TESTS));
    }

    /** Includes deleted webhooks that still have rows. */
    @Override
    public Collection<String> keys(Resources resources) {
        return Stream.of(WebhookOutbox.PREFIX, CURSORS, WebhookKind.TESTS)
                .flatMap(prefix -> resources.view().list(prefix).stream())
                .map(row -> webhookOf(row.key()))
                .distinct()
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(webhookOf(change.key()));
    }

    /** The id is the third part of the keys of all inputs. */
    private static String webhookOf(String row) {
        return row.split("/", 4)[2];
    }

    @Override
    public ReconcilePlan reconcile(String id, ReconcileContext context) {
        if (!context.untrackedResources().exists(CoreKinds.WEBHOOK, id)
                && context.view().get(WebhookKind.TESTS + id).isPresent()) {
            return ReconcilePlan.of(
                            new TransactionBuilder(context.view()).delete(WebhookKind.TESTS + id),
                            "the webhook is deleted")
                    .withRequeueAfter(Duration.ofMillis(1));
        }
        Optional<NotificationCursor> stored = NotificationCursor.of(context.view(), CURSORS + id);
        var webhook = context.untrackedResources()
                .get(CoreKinds.WEBHOOK, id)
                .filter(found -> found.spec().settings().users());
        int waiting = WebhookOutbox.waiting(context.untrackedView(), id);
        if (webhook.isEmpty()) {
            return waiting == 0 && stored.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(
                            dropOldest(id, context).delete(CURSORS + id), "the webhook no longer wants users' events");
        }
        NotificationCursor cursor = stored.orElse(NotificationCursor.after("", context.time()));
        if (cursor.isSending() && cursor.epoch().equals(context.epoch())) {
            return follow(webhook.get(), cursor, context);
        }
        if (waiting > MAX_MESSAGES) {
            TransactionBuilder builder = dropOldest(id, context);
            String text = "Too many users' events wait for webhook '%s'. The oldest %d were dropped."
                    .formatted(webhook.get().name(), DROPPED_AT_ONCE);
            context.event(
                    builder,
                    new EventSpec(
                            EventSpec.Severity.WARNING,
                            "user_events_dropped",
                            webhook.get().key().toString(),
                            text));
            return ReconcilePlan.of(builder, "dropping messages");
        }
        if (waiting == 0) {
            return ReconcilePlan.NOTHING;
        }
        long generation = webhook.get().meta().generation();
        if (context.time().isBefore(cursor.dueAt(generation))) {
            return ReconcilePlan.later(Duration.between(context.time(), cursor.dueAt(generation)));
        }
        String oldest = context.untrackedView()
                .list(WebhookOutbox.prefix(id), "", 1)
                .getFirst()
                .key();
        return ReconcilePlan.of(
                        context.newTransaction()
                                .put(CURSORS + id, cursor.sendingUpTo(oldest, context.epoch(), generation)),
                        "sending a message")
                .with(delivery(id, oldest, context));
    }

    private static ReconcilePlan follow(
            Resource<WebhookSpec, NoStatus> webhook, NotificationCursor cursor, ReconcileContext context) {
        String row = CURSORS + webhook.id();
        for (EffectUpdate update : context.news()) {
            if (update instanceof EffectUpdate.Done) {
                return ReconcilePlan.of(
                        context.newTransaction()
                                .delete(cursor.sending())
                                .put(row, cursor.accepted(context.time(), Duration.ZERO)),
                        "a message was delivered");
            }
            if (update instanceof EffectUpdate.Failed(var _, var problem)) {

                return NotificationChannel.WEBHOOK.failed(row, cursor, problem, context);
            }
        }
        return ReconcilePlan.NOTHING.with(delivery(webhook.id(), cursor.sending(), context));
    }

    private static WebhookEffect delivery(String id, String key, ReconcileContext context) {
        return new WebhookEffect(
                CURSORS + id, id, context.view().get(key).orElseThrow().decode(WebhookMessage.class));
    }

    private static TransactionBuilder dropOldest(String id, ReconcileContext context) {
        List<StoreRow> oldest = context.untrackedView().list(WebhookOutbox.prefix(id), "", DROPPED_AT_ONCE);
        TransactionBuilder builder = context.newTransaction();
        oldest.stream().limit(1).forEach(row -> builder.expect(row.key(), row.modRevision()));
        oldest.forEach(row -> builder.delete(row.key()));
        return builder;
    }
}
