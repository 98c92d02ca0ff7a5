package dev.covey.master.cluster.notifications;

import dev.covey.runtime.control.Effect;

/**
 * Delivers one webhook message.
 *
 * @param row the key of the row that stands for it
 */
public record WebhookEffect(String row, WebhookMessage message) implements Effect {

    @Override
    public String id() {
        return "webhook " + message.id();
    }
}
