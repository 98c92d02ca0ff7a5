package dev.covey.master.cluster.membership;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;

/**
 * Rolls back a join whose machine was admitted but never connected. Deletes the node and its inbounds and restores the
 * use of its join string.
 */
final class AbandonedJoinCleanup {
    /** Maximum time from admission to the agent's first message. */
    static final Duration WITHIN = Duration.ofMinutes(10);

    private static final int MAX_PARTS = 30;

    private AbandonedJoinCleanup() {}

    /**
     * Returns whether the join has timed out on both clocks, so that neither a jump in cluster time nor a master outage
     * removes a node.
     *
     * @param silence nanoseconds, counted from the start of the leader term at the earliest
     */
    static boolean isDue(Resource<NodeSpec, NodeStatus> node, long silence, ReconcileContext context) {
        return silence >= WITHIN.toNanos()
                && node.status()
                        .filter(s -> s.state() == NodeStatus.State.JOINING)
                        .filter(s -> !context.time().isBefore(s.since().plus(WITHIN)))
                        .isPresent();
    }

    /** Returns a plan that deletes the node. */
    static ReconcilePlan plan(Resource<NodeSpec, NodeStatus> node, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        List<Resource<?, ?>> parts = DeleteNode.parts(context.resources(), node.id());
        parts.stream().limit(MAX_PARTS).forEach(builder::delete);
        if (parts.size() > MAX_PARTS) {
            return ReconcilePlan.of(builder, node.name() + " never connected").withRequeueAfter(Duration.ZERO);
        }
        builder.delete(node);
        context.resources().list(CoreKinds.JOIN_STRING).stream()
                .filter(s ->
                        s.status().filter(u -> u.usedBy().contains(node.id())).isPresent())
                .forEach(s -> builder.status(s.key(), s.status().orElseThrow().without(node.id())));
        String text = ("Node '%s' was admitted but did not connect within %d minutes, so it was removed."
                        + " Join it again.")
                .formatted(node.name(), WITHIN.toMinutes());
        context.event(
                builder,
                new EventSpec(Severity.WARNING, "node_abandoned", node.key().toString(), text));
        return ReconcilePlan.of(builder, node.name() + " never connected");
    }
}
