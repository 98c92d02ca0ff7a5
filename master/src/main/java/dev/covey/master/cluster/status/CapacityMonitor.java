package dev.covey.master.cluster.status;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.store.StoreView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the master or witness with the smallest heap, and warns before the data outgrows it. */
final class CapacityMonitor {

    private static final ConditionType FILLING = ConditionType.of("database_filling", Impact.URGENT);
    private static final ConditionType FULL = ConditionType.of("database_full", Impact.FAULT);
    private static final int WARNING_PERCENT = 70;

    /** The refused write is the one that would cross the limit, so the data stays just below it. */
    private static final int FULL_PERCENT = 99;

    /** A warning stays until the data has shrunk by this much, so that it is not sent again and again. */
    private static final int HYSTERESIS_PERCENT = 3;

    private CapacityMonitor() {}

    /** Lost nodes count, because they load all rows when they return. */
    static Optional<StoreCapacity> smallest(List<Resource<NodeSpec, NodeStatus>> nodes, StoreView view) {
        return nodes.stream()
                .filter(node -> node.spec().mayVote())
                .flatMap(node -> ObservedNode.storeCapacity(view, node).stream())
                .min(Comparator.comparingLong(StoreCapacity::heapBytes));
    }

    static Stream<HealthFinding> inspect(Resource<?, ?> cluster, HealthContext context) {
        StoreView view = context.resources().view();
        return smallest(context.resources().list(CoreKinds.NODE), view).stream().flatMap(capacity -> {
            long percent = view.costBytes() * 100 / capacity.limitBytes();
            return Stream.of(
                            FILLING.on(cluster, "The database is %d %% full or more.".formatted(WARNING_PERCENT)),
                            FULL.on(cluster, "The database is full and refuses new data."))
                    .filter(finding -> percent >= threshold(finding, view))
                    .map(finding -> finding.withRemedy(
                            "Delete what you do not need, or give '%s' more memory.".formatted(capacity.node())));
        });
    }

    private static int threshold(HealthFinding finding, StoreView view) {
        boolean known = view.get(finding.type().row(finding.subject())).isPresent();
        return (finding.type().equals(FULL) ? FULL_PERCENT : WARNING_PERCENT) - (known ? HYSTERESIS_PERCENT : 0);
    }
}
