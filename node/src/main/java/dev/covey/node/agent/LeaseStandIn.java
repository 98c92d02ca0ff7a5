package dev.covey.node.agent;

import dev.covey.agent.guests.watchdog.StandInLeases;
import dev.covey.agent.platform.host.BootClock;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.json.Json;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * A small program that renews the leases of singletons while the agent is dead. The watchdog starts it, and it ends
 * when the next agent has taken over. It asks all masters at once, because one of them may have died with the agent.
 */
public final class LeaseStandIn {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseStandIn.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Clock clock = Clock.system();
    private final BootClock boot = new BootClock(Path.of("/proc/uptime"));
    private final KnownMasters masters;
    private final StandInLeases leases;
    private final Instant diedAt;

    private LeaseStandIn(Path data, Path watchdog) throws IOException {
        masters = new KnownMasters(new DataDirectory(data), clock);
        leases = new StandInLeases(watchdog);
        diedAt = leases.lastFed();
    }

    /** Takes the node's data directory and the watchdog's directory. */
    public static void main(String[] arguments) throws IOException {
        new LeaseStandIn(Path.of(arguments[0]), Path.of(arguments[1])).run();
    }

    private void run() throws IOException {
        try (TaskRunner tasks = new TaskRunner("stand-in")) {
            for (KnownMasters.Known master : masters.all()) {
                var _ = tasks.every(INTERVAL, () -> renew(master));
            }
            while (leases.isNeeded() && absence().compareTo(FailoverSettings.MAX_RESTART_TIMEOUT) < 0) {
                TaskRunner.pause(INTERVAL);
            }
        }
    }

    private Duration absence() {
        return Duration.between(diedAt, clock.instant()).abs();
    }

    private void renew(KnownMasters.Known master) {
        try {
            long askedAt = boot.getAsLong();
            HttpResponse<byte[]> answer = masters.send(
                    master, "POST", "/v1/leases?absentSeconds=" + absence().toSeconds());
            if (answer.statusCode() == 200) {
                leases.extend(
                        Json.readTree(answer.body())
                                .path("singletons")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList(),
                        askedAt);
            }
        } catch (IOException | ProblemException e) {
            LOG.debug("master {} renews no lease", master.id(), e);
        }
    }
}
