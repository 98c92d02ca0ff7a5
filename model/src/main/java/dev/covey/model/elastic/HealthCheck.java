package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;

/**
 * What the health check of a load balancer requests, and which statuses it accepts. Each version of an elastic cluster
 * has its own. The fields are those of {@link ListenerSpec#healthPath} and {@link BackendPolicy}.
 */
public record HealthCheck(String healthPath, String healthHost, String healthStatus) {

    public HealthCheck {
        checkPath(healthPath);
        BackendPolicy.checkHostAndStatus(healthHost, healthStatus);
    }

    static void checkPath(String path) {
        FieldChecks.that(
                path.isEmpty() || path.matches("/[!-~&&[^\"'\\\\#]]{0,254}"),
                "healthPath",
                "a path such as /health",
                path);
    }

    /** Returns the check of a listener. */
    public static HealthCheck of(ListenerSpec listener) {
        BackendPolicy backend = listener.backend();
        return new HealthCheck(listener.healthPath(), backend.healthHost(), backend.healthStatus());
    }

    /** Returns a listener with this check. One that does not serve HTTP stays as it is. */
    public ListenerSpec applyTo(ListenerSpec listener) {
        if (!listener.servesHttp()) {
            return listener;
        }
        return listener.with()
                .healthPath(healthPath)
                .backend(listener.backend()
                        .with()
                        .healthHost(healthHost)
                        .healthStatus(healthStatus)
                        .build())
                .build();
    }
}
