package dev.covey.master.guests.groups;

import dev.covey.model.elastic.HealthCheck;
import java.time.Instant;
import java.util.Optional;

/**
 * What is known about the health check of one version of an elastic cluster. All times are cluster time.
 *
 * @param passed the latest check that an instance of that version has passed
 * @param trial another check that has replaced it, and may still be undone
 * @param undone why the latest trial was undone
 */
public record HealthCheckState(
        int version, HealthCheck passed, Optional<Trial> trial, Optional<ElasticState.Refusal> undone) {

    /** A new check, and since when it applies. */
    public record Trial(HealthCheck check, Instant since) {}

    /** Returns the state of a check that an instance passes. */
    public static HealthCheckState passing(int version, HealthCheck check) {
        return new HealthCheckState(version, check, Optional.empty(), Optional.empty());
    }
}
