package dev.covey.master.platform.forwarding;

import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Copies the active master's live metrics to a standby every second, for its watch streams and load-aware
 * subscriptions. Runs on one thread at a time.
 */
public final class MetricsMirror {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MAX_FAILURES = 5;

    private final ActiveMasterForwarder forwarder;
    private final StoreLeadership leadership;
    private final ClusterMetrics metrics;
    private final IdGenerator ids;
    private int failures;

    /** Creates a mirror that polls through the given forwarder. */
    public MetricsMirror(
            ActiveMasterForwarder forwarder, StoreLeadership leadership, ClusterMetrics metrics, IdGenerator ids) {
        this.forwarder = forwarder;
        this.leadership = leadership;
        this.metrics = metrics;
        this.ids = ids;
    }

    /** Starts polling. */
    public TaskRunner.Cancel start(TaskRunner tasks) {
        return tasks.every(SECOND, this::poll);
    }

    private void poll() {
        if (leadership.leadershipState().isActive()) {
            return;
        }
        Optional<List<NodeMetrics>> figures = ask();
        if (leadership.leadershipState().isActive()) {
            return;
        }
        failures = figures.isPresent() ? 0 : failures + 1;
        if (failures == MAX_FAILURES) {
            metrics.clear();
        }
        figures.ifPresent(this::show);
    }

    private Optional<List<NodeMetrics>> ask() {
        try {
            return forwarder.forward(call()).filter(a -> a.status() == 200).map(MetricsMirror::figures);
        } catch (ProblemException e) {
            return Optional.empty(); // the peer is not a master of this version
        }
    }

    private ApiCall call() {
        return ApiCall.internal(
                new CommandActor("master", AccessRole.VIEWER),
                RequestMethod.GET,
                ApiEndpoint.SELF + "/metrics",
                new byte[0],
                ids);
    }

    private static List<NodeMetrics> figures(ApiResponse answer) {
        List<NodeMetrics> all = new ArrayList<>();
        if (answer.content() instanceof ApiResponse.Content.Bytes(byte[] bytes)) {
            for (JsonNode item : Json.readTree(bytes).path("items")) {
                all.add(Json.read(item, NodeMetrics.class));
            }
        }
        return all;
    }

    private void show(List<NodeMetrics> figures) {
        Set<String> present = figures.stream().map(NodeMetrics::node).collect(Collectors.toSet());
        metrics.latest().stream()
                .map(NodeMetrics::node)
                .filter(node -> !present.contains(node))
                .forEach(metrics::remove);
        figures.forEach(f -> metrics.update(new NodeMetrics.Beat(f, Set.of())));
    }
}
