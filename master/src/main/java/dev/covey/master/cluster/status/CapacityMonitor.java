package dev.covey.master.cluster.status;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.store.StoreView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the master or witness with the smallest heap, and warns before the data outgrows it. */
final class CapacityMonitor {

    private static final String BEGINNING = "The database is ";
    private static final String FULL = BEGINNING + "full";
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

    /** The text holds no current figure, because each new text is a new event. */
    static Optional<String> warning(StoreCapacity capacity, StoreView view, List<String> known) {
        long percent = view.costBytes() * 100 / capacity.limitBytes();
        String advice = " Delete what you do not need, or give '%s' more memory.".formatted(capacity.node());
        if (percent >= FULL_PERCENT - margin(known, FULL)) {
            return Optional.of(FULL + " and refuses new data." + advice);
        }
        return percent >= WARNING_PERCENT - margin(known, BEGINNING)
                ? Optional.of(BEGINNING + WARNING_PERCENT + " % full or more." + advice)
                : Optional.empty();
    }

    static boolean isWarning(String warning) {
        return warning.startsWith(BEGINNING);
    }

    private static int margin(List<String> known, String beginning) {
        return known.stream().anyMatch(warning -> warning.startsWith(beginning)) ? HYSTERESIS_PERCENT : 0;
    }
}
