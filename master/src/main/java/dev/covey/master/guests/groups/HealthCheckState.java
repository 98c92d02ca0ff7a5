package dev.covey.master.guests.groups;

import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * What is known about the health check of an elastic cluster's load balancers. All times are cluster time.
 *
 * @param passed the latest check that an instance has passed
 * @param trial another check that has replaced it, and may still be undone
 * @param undone why the latest trial was undone
 */
public record HealthCheckState(HealthCheck passed, Optional<Trial> trial, Optional<ElasticState.Refusal> undone) {

    /** What a check requests, and which statuses it accepts. */
    public record HealthCheck(String path, String host, String status) {

        /** Returns the check of a listener. */
        public static HealthCheck of(ListenerSpec listener) {
            BackendPolicy backend = listener.backend();
            return new HealthCheck(listener.healthPath(), backend.healthHost(), backend.healthStatus());
        }

        /** Returns an HTTP listener with this check. */
        public ListenerSpec applyTo(ListenerSpec listener) {
            return listener.with()
                    .healthPath(path)
                    .backend(listener.backend()
                            .with()
                            .healthHost(host)
                            .healthStatus(status)
                            .build())
                    .build();
        }
    }

    /** A new check, and since when it applies. */
    public record Trial(HealthCheck check, Instant since) {}

    /** Returns the state of a check that an instance passes. */
    public static HealthCheckState passing(HealthCheck check) {
        return new HealthCheckState(check, Optional.empty(), Optional.empty());
    }
}
