package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Tells when the load balancers have reported on a new health check, and with what result. */
public final class HealthReports {

    /** How long load balancers take to get new settings and to report on them. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(5);

    private static final List<String> CHECK_FIELDS = List.of(
            Api.UpdateClusterRequest.HEALTH_PATH,
            Api.UpdateClusterRequest.HEALTH_HOST,
            Api.UpdateClusterRequest.HEALTH_STATUS);

    private HealthReports() {}

    /** Returns the time after an update by which a cluster's status shows the result of its new health check. */
    public static Duration delay(Api.Elastic cluster) {
        return REPORT_DELAY.plusSeconds(cluster.healthIntervalSeconds()).plusSeconds(cluster.healthTimeoutSeconds());
    }

    /** Returns whether an update sets what the checks request or accept. */
    public static boolean setsCheck(JsonNode update) {
        return CHECK_FIELDS.stream().anyMatch(update::has);
    }

    /** Returns whether the master has undone the health check that an update has set, because no instance passed it. */
    public static boolean isUndone(JsonNode update, Api.Cluster cluster) {
        return CHECK_FIELDS.stream()
                .anyMatch(field -> update.hasNonNull(field)
                        && !update.get(field)
                                .asString("")
                                .equals(cluster.elastic().json().path(field).asString("")));
    }

    /**
     * Returns the failure of an update that has left too few instances healthy, or was undone, as the first warning
     * says.
     */
    public static CliException failure(JsonNode update, Api.Cluster cluster) {
        return new CliException(
                ExitCode.FAILED,
                CellFormatter.text(
                        isUndone(update, cluster)
                                ? cluster.status().warnings().stream()
                                        .findFirst()
                                        .orElse("The health check has been changed again.")
                                : cluster.status().why()));
    }
}
