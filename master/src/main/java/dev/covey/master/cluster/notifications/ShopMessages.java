package dev.covey.master.cluster.notifications;

import dev.covey.model.cluster.ShopSettings;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Writes messages as other panels do. Thread-safe. */
@FunctionalInterface
public interface ShopMessages {
    /** Returns the body; empty if that panel has no such message, or its user is gone. */
    Optional<JsonNode> body(ShopSettings.ShopApi format, WebhookMessage message, Resources resources);
}
