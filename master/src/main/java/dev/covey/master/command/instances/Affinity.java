package dev.covey.master.command.instances;

import dev.covey.model.Check;
import dev.covey.model.ContainerSpec;
import dev.covey.model.InstanceSpec.Wish;
import dev.covey.model.InstanceStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;

/**
 * Rejects contradictory placement constraints of an instance. Constraints that a future worker
 * could satisfy are accepted, and the instance stays pending.
 */
final class Affinity {

    private Affinity() {}

    /** Validates the constraints and returns them with node names resolved to ids. */
    static Wish feasible(Resources resources, Wish wish) {
        Wish found = preferring(resources, wish.node().isEmpty() ? wish : at(resources, wish));
        if (!wish.together().isEmpty()) {
            resources.list(Type.CONTAINER).stream()
                    .filter(other -> other.spec().wish().together().equals(wish.together()))
                    .forEach(other -> agree(found, other));
        }
        return found;
    }

    private static Wish at(Resources resources, Wish wish) {
        Resource<NodeSpec, NodeStatus> node = resources.find(Type.NODE, wish.node());
        Check.that(node.spec().worker(), "node", "a worker", node.name());
        String zone = node.spec().zone();
        Check.that(
                wish.zone().isEmpty() || wish.zone().equals(zone),
                "zone",
                "that of node " + node.name() + (zone.isEmpty() ? ", which has none" : ": " + zone),
                wish.zone());
        return new Wish(node.id(), wish.zone(), wish.apart(), wish.together(), wish.prefer());
    }

    private static Wish preferring(Resources resources, Wish wish) {
        if (wish.prefer().isEmpty()) {
            return wish;
        }
        // The first instance of an affinity group determines where the others run.
        Check.that(
                wish.node().isEmpty() && wish.together().isEmpty(),
                "prefer",
                "none with node or together",
                wish.prefer());
        Resource<NodeSpec, NodeStatus> node = resources.find(Type.NODE, wish.prefer());
        Check.that(node.spec().worker(), "prefer", "a worker", node.name());
        return new Wish("", wish.zone(), wish.apart(), wish.together(), node.id());
    }

    private static void agree(Wish wish, Resource<ContainerSpec, InstanceStatus> other) {
        Wish its = other.spec().wish();
        String like = "compatible with instance " + other.name();
        Check.that(agree(wish.node(), its.node()), "node", like, "another node");
        Check.that(agree(wish.zone(), its.zone()), "zone", like, wish.zone());
        Check.that(
                wish.apart().isEmpty() || !wish.apart().equals(its.apart()),
                "apart",
                like,
                wish.apart());
    }

    private static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }
}
