package dev.covey.master.cluster.notifications;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Describes one channel for notifications about events: who receives which events, how often, and in what message.
 *
 * @param name names the controller, and the rows of its receivers' cursors
 * @param source the kind whose entries it sends: events, or the audit log
 * @param receivers the receivers that are configured
 * @param failureReason the type of the condition while deliveries fail
 * @param message creates the effect that sends one or more events
 */
record NotificationChannel(
        String name,
        Kind source,
        Function<Resources, Stream<Receiver>> receivers,
        Pacing pacing,
        String failureReason,
        MessageFactory message) {
    /** The events of the log that {@link WebhookOutbox} sends too. */
    private static final Set<String> OUTBOX_REASONS = Set.of("user_limited", "user_expired");

    /**
     * One receiver of a channel.
     *
     * @param id the last part of its cursor's key
     * @param subject the key of its resource, as the subject of its failures; empty if it has none
     * @param failure the sentence for a failed delivery, to which the cause is appended
     * @param generation of the resource that holds its settings; 0 if there is none
     */
    record Receiver(String id, String subject, String failure, long generation, Predicate<EventSpec> wants) {
        static Receiver only(String failure, long generation, Predicate<EventSpec> wants) {
            return new Receiver("only", "", failure, generation, wants);
        }

        static Receiver of(Resource<WebhookSpec, NoStatus> webhook, String what, Predicate<EventSpec> wants) {
            return new Receiver(
                    webhook.id(),
                    webhook.key().toString(),
                    "Cannot deliver %s to webhook '%s'.".formatted(what, webhook.name()),
                    webhook.meta().generation(),
                    wants.and(event ->
                            event.filterReasons().anyMatch(webhook.spec().settings()::wants)));
        }
    }

    /** Emails alarms and their ends. It waits after the first one, so that related alarms share an email. */
    static final NotificationChannel MAIL = new NotificationChannel(
            "alarms",
            CoreKinds.EVENT,
            resources -> resources.ownCluster().filter(own -> own.spec().mail().isPresent()).stream()
                    .map(own -> Receiver.only(
                            "Alarms cannot be mailed.",
                            own.meta().generation(),
                            event -> event.filterSeverity() == Severity.ALARM)),
            new Pacing(Duration.ofSeconds(10), Integer.MAX_VALUE, Duration.ofMinutes(1), seconds(300)),
            "mail_failed",
            (row, _, events, resources) -> new MailEffect(row, AlarmDigest.of(events, resources.needOwnCluster())));

    /** Posts events to webhooks, one by one. */
    static final NotificationChannel WEBHOOK = new NotificationChannel(
            "webhook",
            CoreKinds.EVENT,
            resources -> webhooks(resources, WebhookSettings::events)
                    .map(webhook -> Receiver.of(
                            webhook,
                            "an event",
                            event -> wantsEvent(webhook.spec().settings(), event))),
            new Pacing(Duration.ZERO, 1, Duration.ZERO, seconds(10, 60, 300, 1800)),
            "webhook_failed",
            (row, receiver, events, _) -> new WebhookEffect(row, receiver.id(), WebhookMessage.of(events.getLast())));

    /** Posts the audit log to webhooks, entry by entry. */
    static final NotificationChannel AUDIT = new NotificationChannel(
            "audit",
            CoreKinds.AUDIT,
            resources -> webhooks(resources, WebhookSettings::audit)
                    .map(webhook -> Receiver.of(webhook, "the audit log", _ -> true)),
            WEBHOOK.pacing(),
            "audit_webhook_failed",
            WEBHOOK.message());

    /** Sends the audit log to the syslog server. */
    static final NotificationChannel SYSLOG = new NotificationChannel(
            "syslog",
            CoreKinds.AUDIT,
            resources -> SyslogTarget.of(resources.view()).stream()
                    .map(_ -> Receiver.only("Cannot deliver the audit log to syslog.", 0, _ -> true)),
            new Pacing(Duration.ZERO, 100, Duration.ZERO, seconds(10, 60)),
            "syslog_failed",
            (row, _, events, _) -> new SyslogEffect(
                    row, events.stream().map(WebhookMessage::of).toList()));

    private static Stream<Resource<WebhookSpec, NoStatus>> webhooks(
            Resources resources, Predicate<WebhookSettings> which) {
        return resources.list(CoreKinds.WEBHOOK).stream()
                .filter(webhook -> which.test(webhook.spec().settings()));
    }

    private static boolean wantsEvent(WebhookSettings settings, EventSpec event) {
        return event.filterSeverity().compareTo(settings.severity()) >= 0
                && !(settings.users() && OUTBOX_REASONS.contains(event.reason()));
    }

    /** Returns the prefix of the rows of its receivers' cursors. */
    String prefix() {
        return "e/" + name + "/";
    }

    /**
     * Returns whether an event reports a failed delivery to this receiver. Sending it that would be a feedback loop.
     */
    boolean isFailureOf(Receiver receiver, EventSpec event) {
        return event.filterReasons().anyMatch(failureReason::equals)
                && event.subject().equals(receiver.subject());
    }

    /** Records a failure. A request to slow down is one only if the same message has been refused before. */
    ReconcilePlan failed(String row, NotificationCursor cursor, Problem problem, ReconcileContext context) {
        String cause = problem.message();
        Duration pause = problem instanceof Problem.Unavailable(var _, var asked) ? asked : Duration.ZERO;
        if (problem instanceof Problem.Unavailable && cursor.error().isEmpty()) {
            NotificationCursor paused = cursor.postponed(cause, context.time().plus(pause));
            return ReconcilePlan.of(context.newTransaction().put(row, paused), "the receiver is busy")
                    .withRequeueAfter(pause);
        }
        List<Duration> delays = pacing().retryDelays();
        Duration delay = Collections.max(List.of(pause, delays.get(Math.min(cursor.failures(), delays.size() - 1))));
        TransactionBuilder builder = context.newTransaction();
        builder.put(row, cursor.failed(cause, context.time().plus(delay)));
        return ReconcilePlan.of(builder, "a message could not be delivered").withRequeueAfter(delay);
    }

    /** Creates the effect that sends events. The same events must give the same effect id. */
    interface MessageFactory {
        Effect create(String row, Receiver receiver, List<Resource<EventSpec, NoStatus>> events, Resources resources);
    }

    /** Returns an entry of its source as an event. */
    Optional<Resource<EventSpec, NoStatus>> read(Resources resources, String id) {
        return source == CoreKinds.EVENT
                ? resources.get(CoreKinds.EVENT, id)
                : resources.get(CoreKinds.AUDIT, id).map(NotificationChannel::asEvent);
    }

    private static Resource<EventSpec, NoStatus> asEvent(Resource<AuditSpec, NoStatus> entry) {
        AuditSpec line = entry.spec();
        String text = "%s: %s".formatted(line.actor(), line.detail());
        var event = new EventSpec(Severity.NOTICE, "audit." + line.action(), line.subject(), text);
        return new Resource<>(CoreKinds.EVENT, entry.meta(), event, Optional.empty(), entry.revision());
    }

    /**
     * When messages are sent.
     *
     * @param batchDelay from the oldest unsent event to its message
     * @param maxEvents in one message
     * @param minInterval from a delivery to the next message
     * @param retryDelays after each consecutive failure; the last one repeats
     */
    record Pacing(Duration batchDelay, int maxEvents, Duration minInterval, List<Duration> retryDelays) {}

    private static List<Duration> seconds(long... values) {
        return Arrays.stream(values).mapToObj(Duration::ofSeconds).toList();
    }
}
