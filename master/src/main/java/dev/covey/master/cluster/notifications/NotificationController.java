package dev.covey.master.cluster.notifications;

import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Delivers events to each receiver of one {@link NotificationChannel}, in order and at least once. Events from before a
 * receiver was set up are skipped. Its keys are the rows of the receivers' cursors, so one receiver never holds up
 * another.
 */
public final class NotificationController implements Controller {
    /** Minimum event age; newer events may still be committed out of order. */
    static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MAX_EVENTS = 4_000;

    private final NotificationChannel channel;
    private final String source;

    private NotificationController(NotificationChannel channel) {
        this.channel = channel;
        this.source = Key.specPrefix(channel.source());
    }

    /** Returns the controller that emails alarms. */
    public static NotificationController mail() {
        return new NotificationController(NotificationChannel.MAIL);
    }

    /** Returns the controller that posts events to webhooks. */
    public static NotificationController webhook() {
        return new NotificationController(NotificationChannel.WEBHOOK);
    }

    /** Returns the controller that posts the audit log to webhooks. */
    public static NotificationController audit() {
        return new NotificationController(NotificationChannel.AUDIT);
    }

    /** Returns the controller that sends the audit log to the syslog server. */
    public static NotificationController syslog() {
        return new NotificationController(NotificationChannel.SYSLOG);
    }

    /**
     * Returns the failed attempts since the last delivery, by the name of the channel and of the webhook, if it is one.
     */
    public static Map<List<String>, Integer> failures(Resources resources) {
        Map<List<String>, Integer> failures = new LinkedHashMap<>();
        for (String channel : List.of("alarms", "webhook", "audit", "outbox", "syslog")) {
            for (StoreRow row : resources.view().list("e/" + channel + "/")) {
                String webhook = resources
                        .get(CoreKinds.WEBHOOK, row.id())
                        .map(Resource::name)
                        .orElse("");
                failures.put(
                        List.of(channel, webhook),
                        row.decode(NotificationCursor.class).failures());
            }
        }
        return failures;
    }

    @Override
    public String name() {
        return channel.name();
    }

    @Override
    public Set<String> inputs() {
        return Set.of(source, Key.specPrefix(CoreKinds.CLUSTER), Key.specPrefix(CoreKinds.WEBHOOK), SyslogTarget.ROW);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(channel.prefix()));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return Stream.concat(
                        cursors(resources),
                        channel.receivers().apply(resources).map(receiver -> channel.prefix() + receiver.id()))
                .distinct()
                .toList();
    }

    /** A channel without receivers ignores new entries. */
    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return change.key().startsWith(source) ? cursors(resources).toList() : keys(resources);
    }

    private Stream<String> cursors(Resources resources) {
        return resources.view().list(channel.prefix()).stream().map(StoreRow::key);
    }

    @Override
    public ReconcilePlan reconcile(String row, ReconcileContext context) {
        Optional<NotificationCursor> cursor = NotificationCursor.of(context.view(), row);
        return channel.receivers()
                .apply(context.untrackedResources())
                .filter(receiver -> row.equals(channel.prefix() + receiver.id()))
                .findFirst()
                .map(receiver -> new Delivery(row, receiver, context).plan(cursor))
                .orElseGet(() -> cursor.isEmpty()
                        ? ReconcilePlan.NOTHING
                        : ReconcilePlan.of(context.newTransaction().delete(row), "the receiver is gone"));
    }

    /** One step for one receiver. */
    private final class Delivery {
        private final String row;
        private final NotificationChannel.Receiver receiver;
        private final ReconcileContext context;

        Delivery(String row, NotificationChannel.Receiver receiver, ReconcileContext context) {
            this.row = row;
            this.receiver = receiver;
            this.context = context;
        }

        ReconcilePlan plan(Optional<NotificationCursor> stored) {
            if (stored.isEmpty()) {
                List<StoreRow> events = context.untrackedView().list(source);
                String newest = events.isEmpty() ? source : events.getLast().key();
                return write(NotificationCursor.after(newest, context.time()), "the receiver is new");
            }
            NotificationCursor cursor = stored.get();
            return cursor.isSending() ? follow(cursor, undelivered(cursor)) : start(cursor, undelivered(cursor));
        }

        /** Returns undelivered events, oldest first; while a message is being sent, only those in it. */
        private List<Resource<EventSpec, NoStatus>> undelivered(NotificationCursor cursor) {
            return context.untrackedView().list(source, cursor.delivered(), MAX_EVENTS).stream()
                    .filter(event -> !cursor.isSending() || event.key().compareTo(cursor.sending()) <= 0)
                    .flatMap(event -> channel.read(context.untrackedResources(), event.id()).stream())
                    // A message that is being sent stays, even if the filter has changed since.
                    .filter(event ->
                            receiver.wants().test(event.spec()) || rowOf(event).equals(cursor.sending()))
                    .filter(event -> !channel.isFailureOf(receiver, event.spec()))
                    .limit(channel.pacing().maxEvents())
                    .toList();
        }

        private String rowOf(Resource<EventSpec, NoStatus> event) {
            return source + event.id();
        }

        private ReconcilePlan start(NotificationCursor cursor, List<Resource<EventSpec, NoStatus>> events) {
            if (events.isEmpty()) {
                return ReconcilePlan.NOTHING;
            }
            Instant oldest = events.getFirst().meta().createdAt();
            Instant due = Collections.max(List.of(
                    oldest.plus(SETTLED),
                    oldest.plus(channel.pacing().batchDelay()),
                    cursor.dueAt(receiver.generation())));
            if (context.time().isBefore(due)) {
                return ReconcilePlan.later(Duration.between(context.time(), due).plusMillis(1));
            }
            List<Resource<EventSpec, NoStatus>> batch = events.stream()
                    .takeWhile(event -> !event.meta().createdAt().plus(SETTLED).isAfter(context.time()))
                    .toList();
            return write(
                            cursor.sendingUpTo(rowOf(batch.getLast()), context.epoch(), receiver.generation()),
                            "sending a message")
                    .with(message(batch));
        }

        private ReconcilePlan follow(NotificationCursor cursor, List<Resource<EventSpec, NoStatus>> batch) {
            for (EffectUpdate update : context.news()) {
                if (update instanceof EffectUpdate.Done) {
                    return advance(
                            cursor.accepted(context.time(), channel.pacing().minInterval()), "a message was delivered");
                }
                if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                    return channel.failed(row, cursor, problem, context);
                }
            }
            if (batch.isEmpty()) {
                return advance(cursor.skipped(context.time()), "the events were pruned before delivery");
            }
            ReconcilePlan plan = cursor.epoch().equals(context.epoch())
                    ? ReconcilePlan.NOTHING
                    : write(
                            cursor.sendingUpTo(cursor.sending(), context.epoch(), receiver.generation()),
                            "resending after a failover");
            return plan.with(message(batch));
        }

        private Effect message(List<Resource<EventSpec, NoStatus>> batch) {
            return channel.message().create(row, receiver, batch, context.untrackedResources());
        }

        /** Stores a cursor and checks for more events immediately. */
        private ReconcilePlan advance(NotificationCursor next, String why) {
            return write(next, why).withRequeueAfter(Duration.ofMillis(1));
        }

        private ReconcilePlan write(NotificationCursor cursor, String why) {
            return ReconcilePlan.of(context.newTransaction().put(row, cursor), why);
        }
    }
}
