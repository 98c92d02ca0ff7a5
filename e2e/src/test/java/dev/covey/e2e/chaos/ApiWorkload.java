package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.Map;

/** Creates a user for each number, and at once asks another master for it. */
final class ApiWorkload extends WriterWorkload {
    private static final String USERS = "/v1/clusters/self/users";
    private static final String PREFIX = "write-";

    ApiWorkload(ChaosCluster cluster) {
        super(cluster, "API");
    }

    @Override
    void write(LabHost master, long value) {
        ChaosCluster.call(master, client -> client.post(USERS, Map.of("name", PREFIX + value)));
        LabHost reader = ChaosCluster.other(cluster.masters, master);
        try {
            ChaosCluster.call(reader, client -> client.get(USERS + "/" + PREFIX + value));
        } catch (CliException e) {
            if (e.exit() == ExitCode.NOT_FOUND) {
                history.addViolation(
                        value,
                        cluster.clock.now(),
                        "%s denies the acknowledged write %d.".formatted(reader.name(), value));
            }
        }
    }

    @Override
    public void assertHealthy(double since) {
        history.acknowledgedSince(since);
        for (LabHost master : cluster.masters) {
            assertThat(ChaosCluster.call(master, client -> client.get("/v1/clusters/self"))
                            .staleSeconds())
                    .as("how stale %s is", master.name())
                    .isEmpty();
        }
    }

    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        for (LabHost master : cluster.masters) {
            double time = cluster.clock.now();
            List<Long> values = ChaosCluster.call(master, client -> client.list(USERS))
                    .path("items")
                    .valueStream()
                    .map(user -> user.path("name").asString())
                    .filter(name -> name.startsWith(PREFIX))
                    .map(name -> Long.parseLong(name.substring(PREFIX.length())))
                    .toList();
            history.verify(master.name(), time, values, timeline);
        }
    }
}
