package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code covey node reboot}. */
final class RebootOptions {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "The names or ids of the nodes to reboot.")
    @Nullable
    List<String> nodes;

    @Option(names = "--all", description = "Reboot all nodes: standbys, then workers, then the active master.")
    boolean all;

    @Option(names = "--skip", paramLabel = "NODE", description = "Leave this node out. Repeatable.")
    @Nullable
    List<String> skip;

    @Option(names = "--update", description = "Install the distribution's updates on each machine first.")
    boolean update;

    @Option(names = "--if-needed", description = "Reboot only the machines on which an update waits for that.")
    boolean ifNeeded;

    @ApiField("nodeTimeoutSeconds")
    @Option(
            names = "--node-timeout",
            paramLabel = "DURATION",
            description = "Time for a node to shut down and return, and again for its workloads. Defaults to 30m.")
    @Nullable
    String nodeTimeout;

    @Option(names = "--plan", description = "Show the steps and change nothing.")
    boolean plan;

    Api.RebootRequest request() {
        if (all == (nodes != null)) {
            throw new CliException(ExitCode.USAGE, "Either name the nodes to reboot, or give --all.");
        }
        return new Api.RebootRequest()
                .nodes(nodes)
                .all(all)
                .skip(skip)
                .update(update)
                .ifNeeded(ifNeeded)
                .nodeTimeoutSeconds(
                        nodeTimeout == null
                                ? null
                                : ApiRequests.parseDuration(nodeTimeout).toSeconds());
    }
}
