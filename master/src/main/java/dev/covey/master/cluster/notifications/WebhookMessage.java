package dev.covey.master.cluster.notifications;

import dev.covey.model.EventSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/**
 * The payload for one event, as the webhook and the syslog server receive it.
 *
 * @param id stays the same when it is sent again, so that a receiver can tell
 * @param at cluster time
 */
public record WebhookMessage(String id, Instant at, EventSpec event) {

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
        return body;
    }
}
