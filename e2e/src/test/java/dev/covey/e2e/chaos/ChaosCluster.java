package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TrafficLab;
import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Three masters and two workers in three zones, all under systemd and with disks that lose unsynced data. The masters
 * run no workloads, so a fault on one of them excuses no interruption. For any thread.
 */
final class ChaosCluster {
    static final Duration SHORT = Duration.ofSeconds(20);
    static final Duration BOUND = Duration.ofMinutes(2);
    static final String AGENT_PID = "$(cat /var/lib/covey/run/ready)";

    /** The share of frames that a link between zones loses. */
    private static final double LOSS = 0.0005;

    private static final Map<String, String> ZONES = Map.of("m1", "a", "w1", "a", "m2", "b", "w2", "b", "m3", "c");
    private static final Map<String, Integer> DELAY_MILLIS = Map.of("a", 0, "b", 43, "c", 47);

    final ChaosClock clock = ChaosClock.start();
    final TestMachines machines;
    final List<LabHost> masters;
    final List<LabHost> workers;
    final List<LabHost> nodes;
    final TrafficLab traffic;

    /** The targets of the steps under way. The test sends its own commands elsewhere. */
    final Set<LabHost> disturbed = ConcurrentHashMap.newKeySet();

    private final Path folder;

    /** Whether it stays at the feature level of the previous release. */
    private final boolean mayUpgrade;

    private @Nullable UpgradeLab releases;

    /** Boots the hosts. The folder is for temporary files. */
    ChaosCluster(TestMachines machines, Path folder, boolean mayUpgrade) {
        this.mayUpgrade = mayUpgrade;
        this.machines = machines;
        this.folder = folder;
        masters = List.of(host("m1", 1), host("m2", 2), host("m3", 3));
        workers = List.of(host("w1", 4), host("w2", 5));
        nodes = Stream.concat(masters.stream(), workers.stream()).toList();
        traffic = new TrafficLab(machines, this::master, workers);
    }

    private LabHost host(String name, int number) {
        LabHost host = machines.host(name, number, HostCondition.VOLATILE_DISK);
        startSystem(host);
        TrafficLab.prepare(host);
        // Replication and migration need optimized cryptography, as a node has it in production.
        host.run("""
                mkdir -p /etc/systemd/system/covey.service.d
                cat >/etc/systemd/system/covey.service.d/java.conf <<'END'
                [Service]
                Environment="COVEY_JAVA_OPTS=%s %s -Dcovey.log=INFO"
                END
                sync -f /
                """.formatted(BuiltProgram.flags(), BuiltProgram.cryptographyFlags()));
        return host;
    }

    void start() {
        String create = "create lab --no-worker --service --node-name m1 --zone a";
        if (mayUpgrade) {
            // Only a cluster with the previous release's feature level can go back to that release.
            masters.getFirst().run(BOUND, UpgradeLab.previousRelease() + "/bin/covey " + create);
            machines.covey(masters.getFirst(), "up --service");
        } else {
            machines.covey(masters.getFirst(), create);
        }
        // A swap makes it a worker, and it must get no work then either.
        covey("node update m1 --purposes vpn");
        joinAll(nodes.subList(1, nodes.size()));
    }

    /** Gives the cluster all features, without which it deletes no container. */
    void finalizeUpgrade() {
        if (mayUpgrade) {
            await("the upgrade is finalized", () -> covey("upgrade finalize --yes"));
        }
    }

    /** Returns the names of the entries in the trash. */
    List<String> trash() {
        return list("trash").stream()
                .map(entry -> entry.path("name").asString())
                .toList();
    }

    /** Joins machines without a node, side by side, and waits until three masters vote. */
    void joinAll(List<LabHost> hosts) {
        List<RunningProcess> joins = hosts.stream().map(this::startJoin).toList();
        joins.forEach(join -> assertThat(join.await(BOUND)).as(join::output).isZero());
        await(
                "three masters vote",
                () -> assertThat(api("masters").at("/quorum/reached").asInt()).isEqualTo(3));
    }

    private RunningProcess startJoin(LabHost host) {
        // A master that joins is a worker too. With this purpose and no inbound it gets no work.
        boolean master = masters.contains(host);
        String string = machines.value(master(), "join-info --role " + (master ? "master --purposes vpn" : "worker"));
        String join =
                "join --service --node-name %s --zone %s %s".formatted(host.name(), ZONES.get(host.name()), string);
        return host.start("join", "env " + machines.command(join));
    }

    /** Connects a host that has just booted to its zone, and starts systemd with the enabled units. */
    void startSystem(LabHost host) {
        host.away(Duration.ofMillis(DELAY_MILLIS.getOrDefault(ZONES.get(host.name()), 0)), LOSS);
        host.startSystemd();
        host.run("systemctl start multi-user.target");
    }

    void powerOn(LabHost host) {
        host.boot();
        startSystem(host);
    }

    /** Returns a master that runs, and that no step disturbs if there is one. */
    LabHost master() {
        return nodes.stream()
                .sorted(Comparator.comparing(disturbed::contains))
                .filter(InProcessCli::isListening)
                .findFirst()
                .orElseThrow(() -> new CliException(ExitCode.UNAVAILABLE, "No master runs."));
    }

    /** Returns the node that now has a role, such as {@code active}, or the node with that name. */
    LabHost resolve(String target) {
        return switch (target) {
            case "active" ->
                node(api("nodes/" + api("masters").path("leader").asString())
                        .path("name")
                        .asString());
            case "standby" -> other(masters, resolve("active"));
            case "singleton" -> workerOf(SingletonWorkload.INSTANCE);
            case "replica" -> other(workers, resolve("singleton"));
            case "vm" -> workerOf(VirtualMachineWorkload.INSTANCE);
            case "holder" -> traffic.holder();
            default -> node(target);
        };
    }

    private LabHost workerOf(String instance) {
        return node(api("instances/" + instance).at("/status/nodeName").asString());
    }

    private LabHost node(String name) {
        return nodes.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static LabHost other(List<LabHost> hosts, LabHost not) {
        return hosts.stream().filter(host -> !host.equals(not)).findFirst().orElseThrow();
    }

    /** Runs a command on a master. It must succeed. */
    String covey(String arguments) {
        return machines.covey(master(), arguments);
    }

    /** Runs a command that may take minutes. It must succeed. */
    String coveySlowly(String arguments) {
        return master().run(Duration.ofMinutes(10), machines.command(arguments));
    }

    /** Reads something of the cluster, such as {@code nodes}. */
    JsonNode api(String path) {
        return call(master(), client -> client.get("/v1/clusters/self/" + path)).json();
    }

    /** Reads all pages of a list. */
    List<JsonNode> list(String path) {
        return call(master(), client -> client.list("/v1/clusters/self/" + path))
                .path("items")
                .valueStream()
                .toList();
    }

    /** Calls a master's API. Any failure, a timeout included, is a {@link CliException}. */
    static <T> T call(LabHost master, Function<ApiClient, T> request) {
        if (!InProcessCli.isListening(master)) {
            throw new CliException(ExitCode.UNAVAILABLE, master.name() + " does not listen.");
        }
        try {
            return assertTimeoutPreemptively(SHORT, () -> request.apply(InProcessCli.client(master)));
        } catch (AssertionError e) {
            throw new CliException(ExitCode.UNKNOWN, master.name() + " did not answer.");
        }
    }

    String stateOf(LabHost node) {
        return api("nodes/" + node.name()).at("/status/state").asString();
    }

    /** Returns the worker of each of the site's instances, including those that only finish their requests. */
    List<String> siteWorkers() {
        return traffic.web().path("instances").findValuesAsString("nodeName");
    }

    /** Returns the texts of the events since a time of the run, each after its reason. */
    List<String> eventsSince(double time) {
        return list("events").stream()
                .map(event -> ClusterEvent.of(event, clock))
                .filter(event -> event.time() >= time - ClusterEvent.CLOCK_ERROR_SECONDS)
                .map(event -> event.reason() + ": " + event.text())
                .toList();
    }

    /** Puts signed packages of the previous release and of this build into {@code /srv} on all masters. */
    synchronized void offerRelease() {
        if (releases == null) {
            releases = new UpgradeLab(machines, folder);
            // Five nodes would each spend a minute on their class caches.
            String edit = "echo '#!/bin/sh' >bin/covey-warm";
            releases.releasePrevious(edit);
            releases.release(UpgradeLab.NEXT, edit);
        }
        masters.forEach(releases::offerReleases);
        masters.forEach(host -> host.run("sync -f /"));
    }

    void await(String what, ThrowingRunnable assertion) {
        await(what, BOUND, assertion);
    }

    /** Repeats an assertion until it passes. The failure has its last message. */
    void await(String what, Duration bound, ThrowingRunnable assertion) {
        Awaitility.await(what)
                .atMost(bound)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions()
                .untilAsserted(() -> {
                    try {
                        assertion.run();
                    } catch (RuntimeException | IOException e) {
                        throw new AssertionError(e.toString(), e);
                    }
                });
        log(what);
    }

    void log(String text) {
        System.out.printf("%7.1f  %s%n", clock.now(), text);
    }

    /** Returns a failure in one line of bounded length. */
    static String summary(Throwable failure) {
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                .replaceAll("defined as a (Lambda expression in )?\\S+", "")
                .replaceAll("\\s+", " ")
                .strip();
        return text.length() <= 900 ? text : text.substring(0, 450) + " ... " + text.substring(text.length() - 450);
    }
}
