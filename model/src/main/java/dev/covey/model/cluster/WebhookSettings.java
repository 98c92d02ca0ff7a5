package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.EventSpec.Severity;
import java.util.Optional;

/**
 * The webhook that receives the cluster's events.
 *
 * @param host the URL's host, for display; the rest of the URL is often secret
 * @param target the URL and the signing secret, separated by a space; sealed
 * @param severity the minimum severity to send
 * @param audit whether it also receives the audit log
 * @param users whether it also receives users' events; absent for false
 */
public record WebhookSettings(
        String host, SealedSecret target, Severity severity, boolean audit, Optional<Boolean> users) {

    public WebhookSettings {
        FieldChecks.host("url", host);
    }
}
