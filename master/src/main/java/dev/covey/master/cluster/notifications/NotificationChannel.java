package dev.covey.master.cluster.notifications;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes one way to notify administrators of events: which events, how often, and in what message.
 *
 * @param name names the controller and the row of its cursor
 * @param source the kind whose entries it sends: events, or the audit log
 * @param minSeverity the lowest severity that is sent; empty while the channel is not configured
 * @param failure the warning for a failed delivery, to which the cause is appended
 * @param message creates the effect that sends one or more events
 */
record NotificationChannel(
        String name,
        Kind source,
        Function<Resources, Optional<Severity>> minSeverity,
        Pacing pacing,
        EventSpec failure,
        MessageFactory message) {

    /** Emails alarms. It waits after the first one, so that related alarms share an email. */
    static final NotificationChannel MAIL = new NotificationChannel(
            "alarms",
            CoreKinds.EVENT,
            resources -> settings(resources).flatMap(OwnClusterSpec::mail).map(_ -> Severity.ALARM),
            new Pacing(Duration.ofSeconds(10), Integer.MAX_VALUE, Duration.ofMinutes(15), seconds(300)),
            new EventSpec(Severity.WARNING, "mail_failed", "", "Alarms cannot be mailed."),
            (row, events, cluster) -> new MailEffect(row, AlarmDigest.of(events, cluster)));

    /** Posts events to the webhook one by one. */
    static final NotificationChannel WEBHOOK = new NotificationChannel(
            "webhook",
            CoreKinds.EVENT,
            resources -> settings(resources).flatMap(OwnClusterSpec::webhook).map(WebhookSettings::severity),
            new Pacing(Duration.ZERO, 1, Duration.ZERO, seconds(10, 60, 300, 1800)),
            new EventSpec(Severity.WARNING, "webhook_failed", "", "Cannot deliver an event to the webhook."),
            (row, events, _) -> new WebhookEffect(row, WebhookMessage.of(events.getLast())));

    /** Posts the audit log to the webhook, entry by entry. */
    static final NotificationChannel AUDIT = new NotificationChannel(
            "audit",
            CoreKinds.AUDIT,
            resources -> settings(resources)
                    .flatMap(OwnClusterSpec::webhook)
                    .filter(WebhookSettings::audit)
                    .map(_ -> Severity.NOTICE),
            WEBHOOK.pacing(),
            new EventSpec(Severity.WARNING, "audit_webhook_failed", "", "Cannot deliver the audit log to the webhook."),
            WEBHOOK.message());

    /** Sends the audit log to the syslog server. */
    static final NotificationChannel SYSLOG = new NotificationChannel(
            "syslog",
            CoreKinds.AUDIT,
            resources -> SyslogTarget.of(resources.view()).map(_ -> Severity.NOTICE),
            new Pacing(Duration.ZERO, 100, Duration.ZERO, seconds(10, 60)),
            new EventSpec(Severity.WARNING, "syslog_failed", "", "Cannot deliver the audit log to syslog."),
            (row, events, _) -> new SyslogEffect(
                    row, events.stream().map(WebhookMessage::of).toList()));

    private static Optional<OwnClusterSpec> settings(Resources resources) {
        return resources.ownCluster().map(Resource::spec);
    }

    /** Records a failure. Consecutive failures emit one event. */
    ReconcilePlan failed(String row, NotificationCursor cursor, String cause, ReconcileContext context) {

        List<Duration> delays = pacing().retryDelays();
        Duration delay = delays.get(Math.min(cursor.failures(), delays.size() - 1));
        TransactionBuilder builder = context.newTransaction();
        builder.put(row, Json.bytes(cursor.failed(context.time().plus(delay))));
        if (cursor.failures() == 0) {
            EventSpec warning = failure();
            context.event(
                    builder, new EventSpec(warning.severity(), warning.reason(), "", warning.text() + " " + cause));
        }
        return ReconcilePlan.of(builder, "a message could not be delivered").withRequeueAfter(delay);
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

    /** Creates the effect that sends events. The same events must give the same effect id. */
    interface MessageFactory {
        Effect create(
                String row,
                List<Resource<EventSpec, NoStatus>> events,
                Resource<OwnClusterSpec, ClusterStatus> cluster);
    }

    private static List<Duration> seconds(long... values) {
        return Arrays.stream(values).mapToObj(Duration::ofSeconds).toList();
    }
}
