package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Watches what the cluster says about itself: its own state, the nodes' states, the events and the doctor. */
final class StatusObserver implements ChaosWorkload {
    private final ChaosCluster cluster;
    private final List<StatusChecker.LostNode> lost = new CopyOnWriteArrayList<>();
    private final Map<String, ClusterEvent> events = new ConcurrentHashMap<>();
    private final List<Double> green = new CopyOnWriteArrayList<>();
    private final TrafficWorkload traffic;
    private int rounds;

    StatusObserver(ChaosCluster cluster, TrafficWorkload traffic) {
        this.traffic = traffic;
        this.cluster = cluster;
    }

    @Override
    public void tick() {
        try {
            double time = cluster.clock.now();
            ApiReply reply = ChaosCluster.call(cluster.master(), client -> client.get("/v1/clusters/self/nodes"));
            reply.json()
                    .path("items")
                    .valueStream()
                    .filter(node -> reply.staleSeconds().isEmpty()
                            && node.at("/status/state").asString("").equals("Lost"))
                    .forEach(node -> lost.add(
                            new StatusChecker.LostNode(time, node.path("name").asString())));
            ApiReply own = ChaosCluster.call(cluster.master(), client -> client.get("/v1/clusters/self"));
            if (own.staleSeconds().isEmpty()
                    && own.json().at("/status/state").asString("").equals("Active")) {
                green.add(time);
            }
        } catch (CliException e) {
            // The writers check whether the API may be unavailable.
        }
    }

    @Override
    public void assertHealthy(double since) {
        for (LabHost node : cluster.nodes) {
            assertThat(cluster.stateOf(node)).as(node.name()).isEqualTo("Ready");
        }
        assertThat(cluster.api("masters").at("/quorum/reached").asInt())
                .as("votes")
                .isEqualTo(3);
        JsonNode status = ChaosCluster.call(cluster.master(), client -> client.get("/v1/clusters/self"))
                .json()
                .path("status");
        assertThat(status.path("state").asString()).as("%s", status).isEqualTo("Active");
        // The doctor is a process of its own, so the nodes take turns.
        cluster.nodes.get(rounds % cluster.nodes.size()).run(cluster.machines.command("doctor --quick --timeout 5s"));
    }

    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        rounds++;
        collectEvents();
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        collectEvents();
        assertThat(events.values()).as("events").noneMatch(event -> event.text().contains(LeftoverCheck.SECRET));
    }

    private void collectEvents() {
        cluster.list("events")
                .forEach(event -> events.put(event.path("id").asString(), ClusterEvent.of(event, cluster.clock)));
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return Stream.concat(
                        StatusChecker.check(List.copyOf(events.values()), List.copyOf(lost), timeline).stream(),
                        SilenceChecker.check(traffic.results(), List.copyOf(green), timeline).stream())
                .toList();
    }
}
