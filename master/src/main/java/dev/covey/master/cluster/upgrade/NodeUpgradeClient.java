package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.ProblemException;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.UpgradeOrder;
import dev.covey.wire.v1.UpgradeReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Sends upgrade orders to nodes over their sessions with the active master. Thread-safe; blocks. */
public record NodeUpgradeClient(NodeRequestBroker broker) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONCURRENT = 200;

    /** Returns the node's report; empty if it does not answer or cannot upgrade itself. */
    Optional<UpgradeReport> send(String node, UpgradeOrder order) {
        try (var request = broker.ask(node, NodeRequest.newBuilder().setUpgrade(order), TIMEOUT)) {
            return Optional.of(request.first()).filter(NodeReply::hasUpgrade).map(NodeReply::getUpgrade);
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** Returns the reports of the nodes that answer, by node id. */
    Map<String, UpgradeReport> survey(List<String> nodes) {
        return nodes.stream()
                .gather(Gatherers.mapConcurrent(
                        MAX_CONCURRENT,
                        node -> send(node, UpgradeOrder.getDefaultInstance()).map(report -> Map.entry(node, report))))
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
