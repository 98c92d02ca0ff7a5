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
 * Refuses wishes that contradict each other, so that no worker could ever grant them. What another
 * worker could grant is no contradiction: such an instance waits for it, and says so.
 */
final class Affinity {

    private Affinity() {}

    /** The same wish with the node's id, if there can be a place for it. */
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
        // Of those that are kept together the first decides where the others are.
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
