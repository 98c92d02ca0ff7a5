package dev.covey.cli.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code covey cluster update} for singletons' leases and for planned absences of nodes. */
final class FailoverOptions {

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
    void addTo(ObjectNode body) {
        putMillis(body, "singletonLeaseMillis", singletonLease);
        putMillis(body, "restartTimeoutMillis", restartTimeout);
        if (shutdownPolicy != null) {
            body.put("shutdownPolicy", shutdownPolicy);
        }
    }

    private static void putMillis(ObjectNode body, String field, @Nullable String time) {
        if (time != null) {
            body.put(field, ApiRequests.parseDuration(time).toMillis());
        }
    }
}
