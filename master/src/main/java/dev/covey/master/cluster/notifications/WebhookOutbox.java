package dev.covey.master.cluster.notifications;

import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Holds users' events for the webhook. This is a transactional outbox: a message is stored together with its cause, and
 * deleted once the receiver has accepted it. The event log cannot serve for that, because one day of a large cluster's
 * users would overflow it.
 */
public final class WebhookOutbox {

    static final String PREFIX = "x/outbox/";

    /** The output that a controller declares in order to call {@link #add}. */
    public static final ControllerOutput ADDITIONS = new ControllerOutput(PREFIX, true, false);

    private WebhookOutbox() {}

    /** Returns whether the cluster's webhook wants users' events. */
    public static boolean isEnabled(OwnClusterSpec cluster) {
        return cluster.webhook().flatMap(WebhookSettings::users).orElse(false);
    }

    /** Adds a message to a transaction. Messages are sent in the order of their ids. */
    public static void add(TransactionBuilder builder, WebhookMessage message) {
        builder.expectAbsent(PREFIX + message.id()).put(PREFIX + message.id(), Json.bytes(message));
    }
}
