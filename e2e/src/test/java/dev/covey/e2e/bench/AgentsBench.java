package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.client.GrpcDialer;
import dev.covey.wire.client.MasterStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/** Connects up to 5,000 {@link SessionOnlyAgent}s to one real master on loopback, and measures it at three sizes. */
final class AgentsBench {

    private static final int JOINS_AT_ONCE = 8;
    private static final int USES_OF_A_STRING = 500;

    private final Queue<SessionOnlyAgent> agents = new ConcurrentLinkedQueue<>();

    /** The dialer has one event loop for all agents, and reads the credentials of each from here. */
    private final AtomicReference<SSLContext> dialling = new AtomicReference<>();

    private final BenchReport report;
    private final BenchInstallation.Home home;
    private final ApiClient api;
    private final JsonNode master;

    private AgentsBench(BenchReport report, BenchInstallation.Home home) {
        this.report = report;
        this.home = home;
        this.api = new ApiClient(ApiTarget.local(home.data()).orElseThrow());
        this.master = api.list(ScaleCluster.SELF + "nodes").at("/items/0");
    }

    static void run(BenchReport report) throws IOException {
        Path directory = TempDirectories.make();
        BenchInstallation installation = BenchInstallation.built(directory);
        var home = new BenchInstallation.Home(installation, directory.resolve("master"), BenchInstallation.freeBase());
        String[] create = BenchInstallation.onLoopback(home.ports(), "create", "bench", "--no-worker");
        try (BenchInstallation.Node node = installation.node(home.data(), create)) {
            new AgentsBench(report, home).measure(node);
        } finally {
            TempDirectories.delete(directory);
        }
    }

    private void measure(BenchInstallation.Node node) throws IOException {
        try (GrpcDialer dialer = new GrpcDialer(() -> Objects.requireNonNull(dialling.get()), Runnable::run);
                TaskRunner tasks = new TaskRunner("agents")) {
            tasks.every(Duration.ofMillis(20), () -> agents.forEach(agent -> agent.step(each -> dial(dialer, each))));
            double joinSeconds = 0;
            for (int size : report.quick() ? List.of(500) : List.of(500, 1_500, 5_000)) {
                long began = System.nanoTime();
                grow(size);
                joinSeconds += (System.nanoTime() - began) / 1e9;
                report.publish(BenchResult.free("agents/join-all/" + size, joinSeconds, "s"));
                rest(node, size);
            }
        }
    }

    private MasterStream dial(GrpcDialer dialer, SessionOnlyAgent agent) {
        dialling.set(agent.tls());
        HostPort address = new HostPort("127.0.0.1", NodePorts.at(home.ports()).agents());
        return dialer.dial(master.path("id").asString(), address, agent);
    }

    private void grow(int size) throws IOException {
        HttpLoad https = HttpLoad.to(home.data(), "");
        String version = master.at("/status/version").asString();
        while (agents.size() < size) {
            var request = Json.object().put("role", "worker").put("uses", USES_OF_A_STRING);
            JoinString string = JoinString.parse(api.post(ScaleCluster.SELF + "join-strings", request)
                    .json()
                    .path("joinString")
                    .asString());
            IntStream.range(agents.size(), agents.size() + USES_OF_A_STRING)
                    .boxed()
                    .gather(Gatherers.mapConcurrent(
                            JOINS_AT_ONCE, n -> SessionOnlyAgent.join(https, string, version, n)))
                    .forEach(agents::add);
        }
        ScaleCluster.until("all agents are welcomed", () -> agents.stream().allMatch(agent -> agent.sessions() > 0));
    }

    private void rest(BenchInstallation.Node node, int size) {
        TaskRunner.pause(Duration.ofSeconds(report.times(5, 10)));
        Duration time = Duration.ofSeconds(report.times(5, 15));
        double before = HostLoad.processorSeconds(node.processes());
        TaskRunner.pause(time);
        double load = 100 * (HostLoad.processorSeconds(node.processes()) - before) / time.toSeconds();
        report.publish(BenchResult.alone("agents/cpu/" + size, load, "% core", BenchTarget.atMost(100)));
        report.publish(BenchResult.free("agents/memory/" + size, node.memoryOfAll() / 0x1p20, "MiB"));

        long began = System.nanoTime();
        JsonNode nodes = api.list(ScaleCluster.SELF + "nodes").path("items");
        report.publish(BenchResult.free("agents/list-nodes/" + size, (System.nanoTime() - began) / 1e6, "ms"));
        long notReady = nodes.valueStream()
                .filter(each -> !each.at("/status/state").asString().equals("Ready"))
                .count();
        int lost = agents.stream().mapToInt(agent -> agent.sessions() - 1).sum();
        report.publish(BenchResult.alone("agents/not-ready/" + size, (double) notReady, "", BenchTarget.atMost(0)));
        report.publish(BenchResult.alone("agents/lost-sessions/" + size, lost, "", BenchTarget.atMost(0)));
    }
}
