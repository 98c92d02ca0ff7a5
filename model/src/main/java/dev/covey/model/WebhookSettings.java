package dev.covey.model;

import dev.covey.model.EventSpec.Severity;

/**
 * The webhook that receives the cluster's events.
 *
 * @param host the URL's host, for display; the rest of the URL is often secret
 * @param target the URL and the signing secret, separated by a space; sealed
 * @param severity the minimum severity to send
 * @param audit whether it also receives the audit log
 */
public record WebhookSettings(String host, SealedSecret target, Severity severity, boolean audit) {

    public WebhookSettings {
        FieldChecks.host("url", host);
    }
}
