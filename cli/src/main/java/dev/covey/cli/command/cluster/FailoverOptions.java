package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code covey cluster update} for time-outs, singletons' leases and planned absences. */
public final class FailoverOptions {

    @ApiField("electionTimeoutMillis")
    @Option(
            names = "--election-timeout",
            paramLabel = "TIME",
            description = "How long the active master can be unresponsive before another"
                    + " takes over, up to 30s. Defaults to 2s.")
    @Nullable
    String electionTimeout;

    @ApiField("nodeTimeoutMillis")
    @Option(
            names = "--node-timeout",
            paramLabel = "TIME",
            description = "How long a node can be silent before it is lost, up to 5m." + " Defaults to 12s.")
    @Nullable
    String nodeTimeout;

    @ApiField("singletonLeaseMillis")
    @Option(
            names = "--singleton-lease",
            paramLabel = "TIME",
            description =
                    "How long a singleton keeps running while its worker reaches no master, from 8s to 5m. Defaults to 20s.")
    @Nullable
    String singletonLease;

    @ApiField("restartTimeoutMillis")
    @Option(
            names = "--restart-timeout",
            paramLabel = "TIME",
            description = "How long a node can stay away for a restart or a reboot, from 30s to 1h. Defaults to 5m.")
    @Nullable
    String restartTimeout;

    @Option(
            names = "--shutdown-policy",
            paramLabel = "POLICY",
            description = "What singletons do when their worker shuts down: migrate (the default) or wait.")
    @Nullable
    String shutdownPolicy;

    /** Adds the options that were given to a request. */
    public void addTo(Api.UpdateClusterRequest body) {
        body.electionTimeoutMillis(millis(electionTimeout))
                .nodeTimeoutMillis(millis(nodeTimeout))
                .singletonLeaseMillis(millis(singletonLease))
                .restartTimeoutMillis(millis(restartTimeout))
                .shutdownPolicy(shutdownPolicy);
    }

    private static @Nullable Long millis(@Nullable String time) {
        return time == null ? null : ApiRequests.parseMillis(time);
    }
}
