package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import java.time.Duration;

/** The timing of the load balancers' reports on their health checks. */
public final class HealthReports {

    /** How long load balancers take to get new settings and to report on them. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(5);

    private HealthReports() {}

    /** Returns the time after an update by which a cluster's status shows the result of its new health check. */
    public static Duration delay(Api.Elastic cluster) {
        return REPORT_DELAY.plusSeconds(cluster.healthIntervalSeconds()).plusSeconds(cluster.healthTimeoutSeconds());
    }
}
