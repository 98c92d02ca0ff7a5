package dev.covey.master.cluster.notifications;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;

/**
 * Queues events about VPN users for each webhook that subscribes to them. This is a transactional outbox: a message is
 * stored together with its cause, and deleted once the receiver has accepted it. The event log cannot serve as the
 * queue, because in a large cluster one day of user events would overflow it.
 */
public final class WebhookOutbox {

    static final String PREFIX = "x/outbox/";

    /** The output that a controller declares in order to call {@link #add}. */
    public static final ControllerOutput ADDITIONS = new ControllerOutput(PREFIX, true, false);

    private WebhookOutbox() {}

    /** Returns whether any webhook wants users' events. */
    public static boolean isEnabled(Resources resources) {
        return resources.list(CoreKinds.WEBHOOK).stream()
                .anyMatch(webhook -> webhook.spec().settings().users());
    }

    /** Adds a message for each webhook that wants it to a transaction. Messages are sent in the order of their ids. */
    public static void add(TransactionBuilder builder, Resources resources, WebhookMessage message) {
        for (var webhook : resources.list(CoreKinds.WEBHOOK)) {
            WebhookSettings settings = webhook.spec().settings();
            if (settings.users() && settings.wants(message.event().reason())) {
                String row = prefix(webhook.id()) + message.id();
                builder.expectAbsent(row).put(row, message);
            }
        }
    }

    /** Returns the prefix of the messages for the webhook with this id. */
    static String prefix(String webhook) {
        return PREFIX + webhook + "/";
    }

    static int waiting(StoreView view, String webhook) {
        return view.keys().list(KeyRange.prefix(Bytes.of(prefix(webhook)))).size();
    }
}
