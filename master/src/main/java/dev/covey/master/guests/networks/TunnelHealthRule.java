package dev.covey.master.guests.networks;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the workers that run, but whose instances cannot reach each other in private networks. */
public final class TunnelHealthRule {
    /** A worker has waited already. The delay lets one that has just returned answer. */
    private static final ConditionType DOWN =
            new ConditionType("tunnel_down", Impact.FAULT, Duration.ofSeconds(8), "tunnel_down_cleared");

    /** The condition is the cluster's, because all networks share the tunnels. */
    public static final HealthRule RULE = HealthRule.forEach(CoreKinds.OWN_CLUSTER, TunnelHealthRule::inspect);

    private TunnelHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<?, ?> cluster, HealthContext context) {
        List<Resource<NodeSpec, NodeStatus>> ready = context.resources().list(CoreKinds.NODE).stream()
                .filter(node -> node.status()
                        .filter(status -> status.state() == NodeStatus.State.READY)
                        .isPresent())
                .sorted(Comparator.comparing(Resource::name))
                .toList();
        return ready.stream()
                .flatMap(node -> context.metrics().latest(node.id()).flatMap(NodeMetrics::silentPeers).stream()
                        .flatMap(keys -> ready.stream().filter(peer -> keys.contains(keyOf(peer, context))))
                        .map(peer -> DOWN.on(cluster, "Private networks do not connect all workers.")
                                .because("Worker '%s' gets no answer from '%s'.".formatted(node.name(), peer.name()))
                                .withRemedy("Let UDP port %d pass between the workers."
                                        .formatted(NodePorts.tunnels(peer.spec().ports())))
                                .explainedBy(Stream.of(node.id(), peer.id()).flatMap(NodeHealthRule::explanations))))
                .limit(1);
    }

    private static String keyOf(Resource<?, ?> node, HealthContext context) {
        return ObservedNode.of(context.resources().view(), node.id())
                .capacity()
                .map(ObservedNode.Capacity::tunnelKey)
                .orElse("");
    }
}
