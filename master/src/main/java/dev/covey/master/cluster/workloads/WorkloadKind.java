package dev.covey.master.cluster.workloads;

import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * A group of workloads that are all affected alike when their node restarts, is drained, is removed or is lost.
 * Resources that are affected differently, such as instances of different classes, are different kinds of workload.
 * Pure and thread-safe.
 */
public interface WorkloadKind {
    /** Returns what one of them is called at the start of a line, such as "Load balancer". */
    String title();

    /** Returns what each operation does to one of them. */
    WorkloadOutcomes outcomes();

    /** Returns the names of those on the node with this id. */
    Stream<String> namesOn(Resources resources, String node);

    /** Returns the names of those on the node that a drain moves away. */
    default Stream<String> leaving(Resources resources, String node) {
        return Stream.empty();
    }

    /** Returns sentences about what else the removal of this node causes, such as a route that becomes empty. */
    default List<String> removalEffects(Resources resources, String node) {
        return List.of();
    }
}
