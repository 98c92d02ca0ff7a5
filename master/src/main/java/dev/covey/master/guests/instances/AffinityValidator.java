package dev.covey.master.guests.instances;

import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec.Placement;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;

/**
 * Rejects contradictory placement constraints of an instance. Constraints that a future worker could satisfy are
 * accepted, and the instance stays pending.
 */
final class AffinityValidator {

    private AffinityValidator() {}

    /** Validates the constraints and returns them with node names resolved to ids. */
    static Placement feasible(Resources resources, Placement placement) {
        Placement found = preferring(resources, placement.node().isEmpty() ? placement : at(resources, placement));
        if (!placement.together().isEmpty()) {
            resources.list(GuestKinds.WORKER_INSTANCE).stream()
                    .filter(other -> other.spec().placement().together().equals(placement.together()))
                    .forEach(other -> agree(found, other));
        }
        return found;
    }

    private static Placement at(Resources resources, Placement placement) {
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, placement.node());
        NodePurpose.INSTANCES.require("node", node);
        String zone = node.spec().zone();
        FieldChecks.that(
                placement.zone().isEmpty() || placement.zone().equals(zone),
                "zone",
                "that of node " + node.name() + (zone.isEmpty() ? ", which has none" : ": " + zone),
                placement.zone());
        return new Placement(node.id(), placement.zone(), placement.apart(), placement.together(), placement.prefer());
    }

    private static Placement preferring(Resources resources, Placement placement) {
        if (placement.prefer().isEmpty()) {
            return placement;
        }
        FieldChecks.require(placement.node().isEmpty(), "prefer", "cannot be combined with a fixed node.");
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, placement.prefer());
        FieldChecks.that(node.spec().worker(), "prefer", "a worker", node.name());
        return new Placement("", placement.zone(), placement.apart(), placement.together(), node.id());
    }

    private static void agree(Placement placement, Resource<WorkerInstanceSpec, InstanceStatus> other) {
        Placement its = other.spec().placement();
        String conflict = "conflicts with the placement of instance '" + other.name() + "'.";
        FieldChecks.require(agree(placement.node(), its.node()), "node", conflict);
        FieldChecks.require(agree(placement.zone(), its.zone()), "zone", conflict);
        FieldChecks.require(placement.apart().isEmpty() || !placement.apart().equals(its.apart()), "apart", conflict);
    }

    private static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }
}
