package dev.covey.e2e.chaos;

import java.time.Instant;
import tools.jackson.databind.JsonNode;

/**
 * An entry of the cluster's event log.
 *
 * @param time in seconds since the start of the run
 */
record ClusterEvent(double time, String severity, String reason, String text) {

    /** Cluster time follows the wall clock only this closely. */
    static final double CLOCK_ERROR_SECONDS = 2;

    static ClusterEvent of(JsonNode event, ChaosClock clock) {
        return new ClusterEvent(
                clock.ofDate(Instant.parse(event.path("createdAt").asString())),
                event.path("severity").asString(),
                event.path("reason").asString(),
                event.path("text").asString());
    }
}
