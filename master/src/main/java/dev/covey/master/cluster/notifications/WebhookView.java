package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A webhook as the API returns it.
 *
 * @param host The receiver's host. The rest of the URL and the secret are never shown.
 */
public record WebhookView(
        @FlattenedFields ResourceHeader header,
        String host,
        @FlattenedFields WebhookSettings settings,
        Delivery delivery) {
    /**
     * How the deliveries to a webhook are going.
     *
     * @param failures Failed attempts since the last delivery.
     * @param error Why the last attempt failed; empty if it did not.
     * @param deliveredAt When the receiver last accepted a message.
     * @param waitingUserEvents Users' events that are not delivered yet.
     */
    public record Delivery(int failures, String error, Optional<Instant> deliveredAt, int waitingUserEvents) {}

    /** Builds the view of a stored resource. */
    public static WebhookView of(Resource<?, ?> resource, WebhookSpec spec, ViewContext context) {
        StoreView view = context.resources().view();
        List<NotificationCursor> cursors = cursorPrefixes()
                .flatMap(prefix -> NotificationCursor.of(view, prefix + resource.id()).stream())
                .toList();
        Optional<NotificationCursor> worst = cursors.stream()
                .max(Comparator.comparingInt(NotificationCursor::failures).thenComparing(NotificationCursor::error));
        var delivery = new Delivery(
                worst.map(NotificationCursor::failures).orElse(0),
                worst.map(NotificationCursor::error).orElse(""),
                cursors.stream()
                        .flatMap(cursor -> cursor.deliveredAt().stream())
                        .max(Comparator.naturalOrder()),
                WebhookOutbox.waiting(view, resource.id()));
        return new WebhookView(ResourceHeader.of(resource, context), spec.host(), spec.settings(), delivery);
    }

    /** Returns the prefixes of the rows that hold the state of deliveries. The webhook's id follows each. */
    public static Stream<String> cursorPrefixes() {
        return Stream.of(
                NotificationChannel.WEBHOOK.prefix(),
                NotificationChannel.AUDIT.prefix(),
                OutboxController.CURSORS,
                WebhookKind.TESTS);
    }
}
