package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for an elastic cluster's deadlines and release command; omitted ones are not sent. */
final class LifecycleOptions {

    @ApiField("startupTimeoutSeconds")
    @Option(
            names = "--startup-timeout",
            paramLabel = "SECONDS",
            description = "How long an instance may take to become healthy (120; in a cloud 600).")
    @Nullable
    Integer startup;

    @ApiField("unhealthyTimeoutSeconds")
    @Option(
            names = "--unhealthy-timeout",
            paramLabel = "SECONDS",
            description = "How long it may then be unhealthy before it is replaced (120; in a cloud 600).")
    @Nullable
    Integer unhealthy;

    @ApiField("shutdownSeconds")
    @Option(
            names = "--shutdown-timeout",
            paramLabel = "SECONDS",
            description = "How long a drained instance has between SIGTERM and SIGKILL (10).")
    @Nullable
    Integer shutdown;

    @ApiField("responseTimeoutSeconds")
    @Option(
            names = "--response-timeout",
            paramLabel = "SECONDS",
            description = "How long an instance may stay silent before or during a response (300).")
    @Nullable
    Integer response;

    @ApiField("idleTimeoutSeconds")
    @Option(
            names = "--idle-timeout",
            paramLabel = "SECONDS",
            description = "How long a WebSocket or a TCP connection may stay without traffic (3600).")
    @Nullable
    Integer idle;

    @Option(
            names = "--release-command",
            paramLabel = "COMMAND",
            description = "Run this once from each new version before it starts, such as a migration; '' for none.")
    @Nullable
    String releaseCommand;

    @ApiField("releaseTimeoutSeconds")
    @Option(
            names = "--release-timeout",
            paramLabel = "SECONDS",
            description = "How long the release command may take (600).")
    @Nullable
    Integer release;

    Api.UpdateClusterRequest body() {
        return new Api.UpdateClusterRequest()
                .startupTimeoutSeconds(startup)
                .unhealthyTimeoutSeconds(unhealthy)
                .shutdownSeconds(shutdown)
                .responseTimeoutSeconds(response)
                .idleTimeoutSeconds(idle)
                .releaseCommand(releaseCommand)
                .releaseTimeoutSeconds(release);
    }
}
