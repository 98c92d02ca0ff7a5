package dev.covey.master.cluster.notifications;

import dev.covey.model.cluster.EventSpec;

/**
 * The webhook settings as the API returns them, without URL path and secret.
 *
 * @param host The receiver's host; the rest of the URL is not shown.
 * @param audit Whether it also receives the audit log.
 * @param users Whether it also receives users' events.
 */
public record WebhookView(String host, EventSpec.Severity severity, boolean audit, boolean users) {}
