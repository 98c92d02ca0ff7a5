package dev.covey.master.cluster.notifications;

import dev.covey.master.cluster.notifications.NotificationChannel.Receiver;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.WebhookSpec;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the receivers that messages cannot be delivered to. */
public final class NotificationHealthRule {
    /** The rule for webhooks. */
    public static final HealthRule WEBHOOKS = HealthRule.forEach(CoreKinds.WEBHOOK, NotificationHealthRule::ofWebhook);

    private NotificationHealthRule() {}

    /** Looks at the mail server and the syslog server. */
    public static Stream<HealthFinding> ofCluster(Resource<?, ?> cluster, HealthContext context) {
        return Stream.of(NotificationChannel.MAIL, NotificationChannel.SYSLOG)
                .flatMap(channel -> channel.receivers()
                        .apply(context.resources())
                        .flatMap(receiver -> failure(cluster, channel, channel.prefix(), receiver, context)));
    }

    private static Stream<HealthFinding> ofWebhook(Resource<WebhookSpec, NoStatus> webhook, HealthContext context) {
        NotificationChannel events = NotificationChannel.WEBHOOK;
        NotificationChannel audit = NotificationChannel.AUDIT;
        Function<String, Receiver> of = what -> Receiver.of(webhook, what, _ -> true);
        return Stream.of(
                        failure(webhook, events, events.prefix(), of.apply("an event"), context),
                        failure(webhook, events, OutboxController.CURSORS, of.apply("a user's event"), context),
                        failure(webhook, audit, audit.prefix(), of.apply("the audit log"), context))
                .flatMap(Function.identity());
    }

    private static Stream<HealthFinding> failure(
            Resource<?, ?> subject,
            NotificationChannel channel,
            String cursors,
            Receiver receiver,
            HealthContext context) {
        return NotificationCursor.of(context.resources().view(), cursors + receiver.id()).stream()
                .filter(cursor -> cursor.failures() > 0)
                .map(cursor -> ConditionType.of(channel.failureReason(), Impact.WARNING)
                        .on(subject, receiver.failure())
                        .because(cursor.error()));
    }
}
