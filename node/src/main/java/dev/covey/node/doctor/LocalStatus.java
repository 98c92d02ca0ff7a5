package dev.covey.node.doctor;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.cli.command.StatusReport;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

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
        if (own instanceof MasterReply.Answered(JsonNode status, Duration _)
                && isHealthy(status)
                && DiskSpace.of(dataDirectory).alert().isEmpty()) {
            return new StatusReport(
                    status.path("cluster"), status.path("masters"), status.path("nodes"), List.of(), true);
        }
        return new ClusterDiagnosis(
                        ClusterObserver.observe(directory, directory.node().orElseThrow(), clock, timeout))
                .report();
    }

    private static boolean isHealthy(JsonNode status) {
        boolean moved = status.at("/nodes/items")
                .valueStream()
                .filter(node -> node.path("id").equals(status.path("node")))
                .flatMap(node -> node.path("links").valueStream())
                .map(link -> link.path("local").asString(link.path("address").asString("")))
                .anyMatch(LocalAddresses::lacks);
        boolean missing = status.at("/masters/items")
                .valueStream()
                .anyMatch(member -> member.path("state").asString("").equals("unreachable"));
        boolean degraded = status.at("/cluster/status/state").asString("").equals("Degraded");
        return status.path("active").asBoolean(false) && !moved && !missing && !degraded;
    }
}
