package dev.covey.master.cluster.workloads;

import dev.covey.master.platform.command.Command;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A product's answers to the questions that the core asks before and after it acts on a node or on the whole cluster.
 * The default implementations suit a product that the question does not concern. Pure and thread-safe.
 */
public interface ProductWorkloads {
    /** Returns its kinds of workload, in the order of plans and of the table in {@code docs/reliability.md}. */
    List<WorkloadKind> kinds();

    /** Throws a {@link ProblemException} if the node has something that the user must move or delete first. */
    default void requireRemovable(Resources resources, Resource<NodeSpec, NodeStatus> node) {}

    /** Returns the resources for which the node with this id needs a purpose. */
    default Stream<Resource<?, ?>> needing(NodePurpose purpose, Resources resources, String node) {
        return Stream.empty();
    }

    /** Returns the prefixes of the rows that give work to a node. A removal is planned again if one of them changes. */
    default List<String> placementRows() {
        return List.of();
    }

    /** Returns the ids of its resources that have failed on a node. An upgrade stops if it adds to them. */
    default Stream<String> failedOn(Resources resources, String node) {
        return Stream.empty();
    }

    /**
     * Names what should serve and does not, or has less redundancy than it should, such as "instance 'db'". A rolling
     * reboot goes on to the next node only when it has added nothing to this.
     */
    default Stream<String> impaired(Resources resources) {
        return Stream.empty();
    }

    /**
     * Returns the resources on a node that its reboot may move to other nodes, and that do not return by themselves.
     */
    default Stream<Resource<?, ?>> displacedByReboot(Resources resources, String node) {
        return Stream.empty();
    }

    /**
     * Returns the command that starts an operation with this id, which moves one of {@link #displacedByReboot} back to
     * the node. Empty if the resource is there, is gone, or belongs to another product.
     *
     * @throws ProblemException if it cannot return
     */
    default Optional<Command> moveBack(Resources resources, String resource, String node, String operation) {
        return Optional.empty();
    }

    /** Returns what an administrator must replace after an attacker has controlled a node. */
    default List<NamedResources> exposedBy(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return List.of();
    }

    /** Returns the resources whose private keys were on a node, and for which Covey can order new certificates. */
    default Stream<Resource<?, ?>> renewableOn(Resources resources, String node) {
        return Stream.empty();
    }

    /** Returns the command that starts the order for one of {@link #renewableOn}, unless it no longer needs one. */
    default Optional<Command> renewal(Resources resources, String resource, String operation) {
        return Optional.empty();
    }

    /** Returns the resources that the plan for deleting the whole cluster names, at most {@code most} of a kind. */
    default Stream<Resource<?, ?>> deletedWithCluster(Resources resources, int most) {
        return Stream.empty();
    }

    /** Returns sentences about what deleting the whole cluster does to its workloads. */
    default List<String> clusterDeletionEffects(Resources resources) {
        return List.of();
    }

    /** Returns the commands, by a name that is stable across retries, that delete what it has outside the cluster. */
    default Map<String, Command> externalDeletions(Resources resources) {
        return Map.of();
    }

    /** Returns the names of what it still has outside the cluster, and what would cost money without it. */
    default List<String> externalResources(Resources resources) {
        return List.of();
    }
}
