package dev.covey.master.cluster.notifications;

import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Delivers events through one {@link NotificationChannel}, in order and at least once. Events from before the channel
 * was configured are skipped. Uses a single key.
 */
public final class NotificationController implements Controller {

    /** Minimum event age; newer events may still be committed out of order. */
    static final Duration SETTLED = Duration.ofSeconds(2);

    /** Read limit, larger than the number of retained events. */
    private static final int MAX_EVENTS = 4_000;

    /** The events of the log that {@link WebhookOutbox} sends too. */
    private static final Set<String> OUTBOX_REASONS = Set.of("user_limited", "user_expired");

    private final NotificationChannel channel;
    private final String source;
    private final String row;

    private NotificationController(NotificationChannel channel) {
        this.channel = channel;
        this.source = Key.specPrefix(channel.source());
        this.row = "e/" + channel.name();
    }

    /** Returns the controller that emails alarms. */
    public static NotificationController mail() {
        return new NotificationController(NotificationChannel.MAIL);
    }

    /** Returns the controller that posts events to the webhook. */
    public static NotificationController webhook() {
        return new NotificationController(NotificationChannel.WEBHOOK);
    }

    /** Returns the controller that posts the audit log to the webhook. */
    public static NotificationController audit() {
        return new NotificationController(NotificationChannel.AUDIT);
    }

    /** Returns the controller that sends the audit log to the syslog server. */
    public static NotificationController syslog() {
        return new NotificationController(NotificationChannel.SYSLOG);
    }

    /** Returns the failed attempts since the last delivery, by the name of each channel that is set up. */
    public static Map<String, Integer> failures(StoreView view) {
        Map<String, Integer> failures = new TreeMap<>();
        for (NotificationController each : List.of(mail(), webhook(), audit(), syslog())) {
            view.get(each.row)
                    .map(row -> Json.read(row.value(), NotificationCursor.class))
                    .ifPresent(cursor -> failures.put(each.name(), cursor.failures()));
        }
        return failures;
    }

    @Override
    public String name() {
        return channel.name();
    }

    @Override
    public Set<String> inputs() {
        return Set.of(source, Key.specPrefix(CoreKinds.CLUSTER), SyslogTarget.ROW);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(row));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(row);
    }

    /** A channel that is not set up ignores new entries. */
    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return change.key().startsWith(source) && resources.view().get(row).isEmpty() ? List.of() : List.of(row);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<StoreRow> stored = context.view().get(row);
        Optional<Severity> minSeverity = channel.minSeverity().apply(context.untrackedResources());
        if (minSeverity.isEmpty()) {
            return stored.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(context.newTransaction().delete(row), "the channel is disabled");
        }
        if (stored.isEmpty()) {
            List<StoreRow> events = context.untrackedView().list(source);
            String newest = events.isEmpty() ? source : events.getLast().key();
            return write(new NotificationCursor(newest, "", "", 0, context.time()), context, "the channel is enabled");
        }
        NotificationCursor cursor = Json.read(stored.get().value(), NotificationCursor.class);
        List<Resource<EventSpec, NoStatus>> events = undelivered(cursor, minSeverity.get(), context);
        return cursor.isSending() ? follow(cursor, events, context) : start(cursor, events, context);
    }

    /** Returns undelivered events, oldest first; while a message is being sent, only those in it. */
    private List<Resource<EventSpec, NoStatus>> undelivered(
            NotificationCursor cursor, Severity minSeverity, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        boolean leavesUsersToOutbox = channel.equals(NotificationChannel.WEBHOOK)
                && WebhookOutbox.isEnabled(resources.needOwnCluster().spec());
        return context.untrackedView().list(source, cursor.delivered(), MAX_EVENTS).stream()
                .filter(event -> !cursor.isSending() || event.key().compareTo(cursor.sending()) <= 0)
                .flatMap(event -> channel.read(resources, event.id()).stream())
                // A message that is being sent stays, even if the minimum severity has been raised since.
                .filter(event -> event.spec().severity().compareTo(minSeverity) >= 0
                        || rowOf(event).equals(cursor.sending()))
                // Sending a channel its own failures would be a feedback loop.
                .filter(event -> !event.spec().reason().equals(channel.failure().reason()))
                .filter(event -> !leavesUsersToOutbox
                        || !OUTBOX_REASONS.contains(event.spec().reason()))
                .limit(channel.pacing().maxEvents())
                .toList();
    }

    private String rowOf(Resource<EventSpec, NoStatus> event) {
        return source + event.id();
    }

    private ReconcilePlan start(
            NotificationCursor cursor, List<Resource<EventSpec, NoStatus>> events, ReconcileContext context) {
        if (events.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        Instant oldest = events.getFirst().meta().createdAt();
        Instant due = Collections.max(
                List.of(oldest.plus(SETTLED), oldest.plus(channel.pacing().batchDelay()), cursor.notBefore()));
        if (context.time().isBefore(due)) {
            return ReconcilePlan.later(Duration.between(context.time(), due).plusMillis(1));
        }
        List<Resource<EventSpec, NoStatus>> batch = events.stream()
                .takeWhile(event -> !event.meta().createdAt().plus(SETTLED).isAfter(context.time()))
                .toList();
        return write(cursor.sendingUpTo(rowOf(batch.getLast()), context.epoch()), context, "sending a message")
                .with(message(batch, context));
    }

    private ReconcilePlan follow(
            NotificationCursor cursor, List<Resource<EventSpec, NoStatus>> batch, ReconcileContext context) {
        for (EffectUpdate update : context.news()) {
            if (update instanceof EffectUpdate.Done) {
                return advance(cursor, channel.pacing().minInterval(), context, "a message was delivered");
            }
            if (update instanceof EffectUpdate.Failed(var _, var problem)) {
                return channel.failed(row, cursor, problem.message(), context);
            }
        }
        if (batch.isEmpty()) {
            return advance(cursor, Duration.ZERO, context, "the events were pruned before delivery");
        }
        ReconcilePlan plan = cursor.epoch().equals(context.epoch())
                ? ReconcilePlan.NOTHING
                : write(cursor.sendingUpTo(cursor.sending(), context.epoch()), context, "resending after a failover");
        return plan.with(message(batch, context));
    }

    private Effect message(List<Resource<EventSpec, NoStatus>> batch, ReconcileContext context) {
        return channel.message().create(row, batch, context.untrackedResources().needOwnCluster());
    }

    /** Advances the cursor and checks for more events immediately. */
    private ReconcilePlan advance(NotificationCursor cursor, Duration pause, ReconcileContext context, String why) {
        return write(cursor.advanced(context.time().plus(pause)), context, why).withRequeueAfter(Duration.ofMillis(1));
    }

    private ReconcilePlan write(NotificationCursor cursor, ReconcileContext context, String why) {
        return ReconcilePlan.of(context.newTransaction().put(row, Json.bytes(cursor)), why);
    }
}
