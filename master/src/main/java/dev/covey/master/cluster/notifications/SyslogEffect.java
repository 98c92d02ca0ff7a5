package dev.covey.master.cluster.notifications;

import dev.covey.runtime.control.Effect;
import java.util.List;

/**
 * Delivers entries of the audit log to the syslog server.
 *
 * @param row the key of the row that tracks the delivery
 * @param messages at least one, oldest first
 */
public record SyslogEffect(String row, List<WebhookMessage> messages) implements Effect {

    public SyslogEffect {
        messages = List.copyOf(messages);
    }

    @Override
    public String id() {
        return "syslog " + messages.getLast().id();
    }
}
