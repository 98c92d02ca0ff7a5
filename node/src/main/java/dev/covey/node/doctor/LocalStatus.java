package dev.covey.node.doctor;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.cli.api.Api;
import dev.covey.cli.command.StatusReport;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Gives the status commands their report on any node. Blocks; for one thread. */
public final class LocalStatus implements StatusReport.Source {

    private final Clock clock;

    /** Measures its time-outs with this clock. */
    public LocalStatus(Clock clock) {
        this.clock = clock;
    }

    @Override
    public StatusReport examine(Path dataDirectory, Duration timeout) {
        DataDirectory directory = new DataDirectory(dataDirectory);
        // The active master of a healthy cluster knows everything, and its socket needs no TLS.
        MasterReply own = new StatusClient(clock, timeout, false).ask(directory);
        if (own instanceof MasterReply.Answered(Api.Status status, Duration _)
                && isHealthy(status)
                && DiskSpace.of(dataDirectory).alert().isEmpty()) {
            return new StatusReport(status.clusterJson(), status.mastersJson(), status.nodesJson(), List.of(), true);
        }
        return new ClusterDiagnosis(
                        ClusterObserver.observe(directory, directory.node().orElseThrow(), clock, timeout))
                .report();
    }

    private static boolean isHealthy(Api.Status status) {
        boolean moved = status.nodes().items().stream()
                .filter(node -> node.id().equals(status.node()))
                .flatMap(node -> node.links().stream())
                .map(link -> link.localJson().asString(link.address()))
                .anyMatch(LocalAddresses::lacks);
        boolean missing = status.masters().items().stream()
                .anyMatch(member -> member.state().equals("unreachable"));
        boolean degraded = status.cluster().status().state().equals("Degraded");
        return status.active() && !moved && !missing && !degraded;
    }
}
