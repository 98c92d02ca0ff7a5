package dev.covey.master.cluster.notifications;

import dev.covey.runtime.control.Effect;

/**
 * Delivers one message to one webhook.
 *
 * @param webhook its id
 * @param row the key of the row that tracks the delivery; empty for a test
 */
public record WebhookEffect(String row, String webhook, WebhookMessage message) implements Effect {
    /** Creates a delivery that no row stands for. */
    WebhookEffect(String webhook, WebhookMessage message) {
        this("", webhook, message);
    }

    @Override
    public String id() {
        return "webhook " + webhook + " " + message.id();
    }
}
