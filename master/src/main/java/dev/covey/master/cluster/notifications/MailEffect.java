package dev.covey.master.cluster.notifications;

import dev.covey.runtime.control.Effect;

/**
 * Sends one email.
 *
 * @param row the key of the row that tracks the delivery
 */
public record MailEffect(String row, EmailMessage letter) implements Effect {

    @Override
    public String id() {
        return "mail " + letter.id();
    }
}
