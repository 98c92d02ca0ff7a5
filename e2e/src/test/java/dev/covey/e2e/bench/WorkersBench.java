package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiClient;
import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Grows a cluster with three masters and 10,000 users to 100 real workers, and measures it at three sizes. */
final class WorkersBench {

    private static final Pattern MAP_FIGURE = Pattern.compile("(?m)^figure (\\S+) ([0-9.]+) (\\S+)$");

    private final BenchReport report;
    private final ScaleCluster cluster;
    private final LabHost laptop;
    private final String password;
    private double joinSeconds;

    private WorkersBench(BenchReport report, ScaleCluster cluster) {
        this.report = report;
        this.cluster = cluster;
        this.laptop = cluster.lab.host("laptop", 30);
        this.password = cluster.masters()
                .getFirst()
                .run("cat /var/lib/covey/admin-password")
                .strip();
    }

    static void run(BenchReport report) throws IOException {
        try (ScaleCluster cluster = new ScaleCluster()) {
            WorkersBench bench = new WorkersBench(report, cluster);
            cluster.addUsers(report.times(1_000, 10_000));
            for (int workers : report.quick() ? List.of(3) : List.of(10, 30, 100)) {
                bench.grow(workers);
                bench.rest();
                bench.users();
                bench.map();
                bench.failover();
                bench.restart();
                bench.swap();
            }
        }
    }

    private void publish(String name, double value, String unit, @Nullable BenchTarget aim) {
        String sized = name + "/" + cluster.workers().size();
        report.publish(new BenchResult(sized, value, OptionalDouble.empty(), unit, Optional.ofNullable(aim)));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void grow(int workers) {
        List<LabHost> hosts = cluster.bootWorkers(workers);
        long began = System.nanoTime();
        cluster.addWorkers(hosts);
        joinSeconds += secondsSince(began);
        publish("join-all", joinSeconds, "s", null);
    }

    private void rest() {
        TaskRunner.pause(Duration.ofSeconds(report.times(5, 30)));
        List<LabHost> workers = cluster.workers();
        List<LabHost> active = List.of(cluster.active());
        HostLoad masterBefore = HostLoad.of(active);
        long began = System.nanoTime();
        HostLoad before = HostLoad.of(workers);
        TaskRunner.pause(Duration.ofSeconds(report.times(5, 30)));
        double seconds = secondsSince(began);
        HostLoad after = HostLoad.of(workers);
        HostLoad master = HostLoad.of(active);

        double workerSeconds = seconds * workers.size();
        double load = 100 * (after.processorSeconds() - before.processorSeconds()) / workerSeconds;
        publish("worker/cpu", load, "% core", BenchTarget.atMost(0.6));
        publish("worker/memory", after.residentBytes() / 0x1p20 / workers.size(), "MiB", BenchTarget.atMost(160));
        publish("worker/memory/anonymous", after.anonymousBytes() / 0x1p20 / workers.size(), "MiB", null);
        publish(
                "worker/memory/xray",
                HostLoad.of(workers, "xray").residentBytes() / 0x1p20 / workers.size(),
                "MiB",
                null);
        double kilobytes = (after.networkBytes() - before.networkBytes()) / 1e3;
        publish("worker/traffic", kilobytes / workerSeconds, "kB/s", BenchTarget.atMost(1));
        publish(
                "master/cpu",
                100 * (master.processorSeconds() - masterBefore.processorSeconds()) / seconds,
                "% core",
                null);
        publish("master/memory", master.residentBytes() / 0x1p20, "MiB", null);
    }

    /** The time for a new user includes the client's own work, which an existing user shows alone. */
    private void users() throws IOException {
        ApiClient api = cluster.api();
        List<Double> existing = new ArrayList<>();
        List<Double> added = new ArrayList<>();
        List<Double> cut = new ArrayList<>();
        int offered = cluster.workers().size();
        for (int round = 0; round < 3; round++) {
            cluster.awaitInbounds();
            long began = System.nanoTime();
            try (AllInboundsClient _ = connect("user-1")) {
                existing.add(secondsSince(began));
            }
            began = System.nanoTime();
            api.post(ScaleCluster.SELF + "users", Json.object().put("name", "new"));
            try (AllInboundsClient client = connect("new")) {
                added.add(secondsSince(began));
                offered = Math.min(offered, client.servers());
                began = System.nanoTime();
                api.delete(ScaleCluster.SELF + "users/new");
                client.awaitCut();
                cut.add(secondsSince(began));
            }
        }
        publish(
                "servers-offered",
                offered,
                "",
                BenchTarget.atLeast(cluster.workers().size()));
        publish("existing-user", BenchReport.middle(existing), "s", null);
        publish("new-user", BenchReport.middle(added), "s", BenchTarget.atMost(1));
        publish("deleted-user", BenchReport.middle(cut), "s", BenchTarget.atMost(2));
    }

    private AllInboundsClient connect(String user) throws IOException {
        return new AllInboundsClient(laptop, cluster.subscription(user));
    }

    private void map() throws IOException {
        try {
            String printed = new BrowserStory("map.spec.ts")
                    .run(
                            laptop,
                            Map.of(
                                    "COVEY_URL",
                                    "https://" + cluster.active().address() + ":8443",
                                    "COVEY_PASSWORD",
                                    password))
                    .orThrow(List.of("map.spec.ts"));
            MAP_FIGURE
                    .matcher(printed)
                    .results()
                    .forEach(found -> publish(
                            found.group(1),
                            Double.parseDouble(found.group(2)),
                            found.group(3),
                            found.group(3).equals("fps") ? BenchTarget.atLeast(50) : null));
        } catch (TestAbortedException e) {
            report.say("The map is left out: it " + e.getMessage());
        }
    }

    private void failover() {
        LabHost killed = cluster.active();
        long began = System.nanoTime();
        cluster.kill(killed);
        awaitHeartbeats();
        publish("master-killed", secondsSince(began), "s", BenchTarget.atMost(5));
        cluster.start(List.of(killed), "server");
        cluster.awaitVoters();
    }

    private void restart() {
        cluster.masters().forEach(cluster::kill);
        long began = System.nanoTime();
        cluster.start(cluster.masters(), "server");
        awaitHeartbeats();
        publish("masters-restarted", secondsSince(began), "s", null);
        cluster.awaitVoters();
    }

    private void swap() {
        long began = System.nanoTime();
        cluster.swap();
        awaitHeartbeats();
        publish("master-swapped", secondsSince(began), "s", null);
        cluster.awaitVoters();
        cluster.awaitInbounds();
    }

    /** Waits until every worker is ready and connected to the active master, which must be a new one. */
    private void awaitHeartbeats() {
        LabHost active = cluster.active();
        ScaleCluster.until(
                "all workers are back",
                () -> ScaleCluster.items(active, "nodes")
                        .filter(node -> node.path("name").asString().startsWith("w"))
                        .allMatch(node -> node.path("live").isObject()
                                && node.at("/status/state").asString().equals("Ready")));
    }
}
