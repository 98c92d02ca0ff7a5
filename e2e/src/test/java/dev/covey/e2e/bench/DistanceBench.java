package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiClient;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Measures writes on three masters that are a round trip of 100 ms apart. Each client runs on its master's host. */
record DistanceBench(BenchReport report) {

    static final Duration ROUND_TRIP = Duration.ofMillis(100);

    /** An administrator's writes have pauses between them. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    void run() throws IOException {
        try (ScaleCluster cluster = new ScaleCluster()) {
            cluster.addUsers(64);
            // A round trip crosses the links of both hosts twice.
            cluster.masters().forEach(master -> master.away(ROUND_TRIP.dividedBy(4)));
            cluster.awaitVoters();
            LabHost active = cluster.active();
            LabHost standby = cluster.masters().stream()
                    .filter(each -> !each.equals(active))
                    .findFirst()
                    .orElseThrow();
            report.publish(BenchResult.alone(
                    "distance/write/active",
                    millis(writer(active, 1)),
                    "ms",
                    BenchTarget.atMost(1.2 * ROUND_TRIP.toMillis())));
            report.publish(BenchResult.free("distance/write/standby", millis(writer(standby, 1)), "ms"));
            for (int clients : List.of(1, 16, 64)) {
                List<Runnable> writers = IntStream.rangeClosed(1, clients)
                        .mapToObj(user -> writer(active, user))
                        .toList();
                report.publish(BenchResult.free(
                        "distance/writes/" + clients + "c", new StoreBench(report).rate(writers), "1/s"));
            }
        }
    }

    private static Runnable writer(LabHost master, int user) {
        ApiClient client = ScaleCluster.api(master);
        return () -> client.patch(
                ScaleCluster.SELF + "users/user-" + user, Json.object().put("note", "" + System.nanoTime()));
    }

    private double millis(Runnable write) {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < report.times(9, 21); i++) {
            TaskRunner.pause(PAUSE);
            long start = System.nanoTime();
            write.run();
            times.add((System.nanoTime() - start) / 1e6);
        }
        return BenchReport.middle(times);
    }
}
