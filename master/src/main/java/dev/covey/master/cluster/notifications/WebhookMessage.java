package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The payload for one event, as the webhook and the syslog server receive it.
 *
 * @param id stays the same when the message is sent again, so that a receiver can detect duplicates
 * @param at cluster time
 * @param user the VPN user that the event is about, as of the time of the event
 */
@StoredAt(WebhookOutbox.PREFIX)
public record WebhookMessage(String id, Instant at, EventSpec event, Optional<Account> user) {

    /**
     * What a shop or a bot needs to know about a user.
     *
     * @param reminderHours how long before the expiry the last reminder was due
     */
    public record Account(
            String id,
            String name,
            long usedBytes,
            long dataLimitBytes,
            Optional<Instant> expiresAt,
            Optional<String> planName,
            Optional<String> ownerName,
            @OmittedIfEmpty Optional<Long> telegramId,
            @OmittedIfEmpty Optional<Long> reminderHours) {}

    /** Creates a message that is about no user. */
    public WebhookMessage(String id, Instant at, EventSpec event) {
        this(id, at, event, Optional.empty());
    }

    /** Creates the message for an event. */
    public static WebhookMessage of(Resource<EventSpec, NoStatus> event) {
        return new WebhookMessage(event.id(), event.meta().createdAt(), event.spec());
    }

    /** The request's body. */
    byte[] body(String cluster) {
        return Json.bytes(json(cluster));
    }

    ObjectNode json(String cluster) {
        ObjectNode body = Json.object();
        body.put("type", event.reason());
        body.put("timestamp", at.toString());
        body.put("text", event.text());
        body.putObject("data")
                .put("cluster", cluster)
                .put("severity", EnumNames.of(event.severity()))
                .put("subject", event.subject());
        event.resolves().ifPresent(ended -> body.withObjectProperty("data").put("resolves", ended.reason()));
        user.ifPresent(account -> body.withObjectProperty("data").set("user", Json.tree(account)));
        return body;
    }
}
