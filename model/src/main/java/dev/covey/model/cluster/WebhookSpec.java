package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;

/**
 * An HTTP receiver of events.
 *
 * @param settings as stored, they have neither the URL nor the secret
 * @param host the URL's host, for display
 * @param target the URL and the signing secret or bot token, separated by a space; sealed for the webhook's row
 */
public record WebhookSpec(WebhookSettings settings, String host, SealedSecret target) implements ResourceSpec {
    /** The most webhooks in a cluster. Each may have a backlog of messages in the store. */
    public static final int MAX_WEBHOOKS = 16;

    public WebhookSpec {
        FieldChecks.host("url", host);
    }

    /** Returns a copy with other settings. */
    public WebhookSpec withSettings(WebhookSettings other) {
        return new WebhookSpec(other, host, target);
    }
}
