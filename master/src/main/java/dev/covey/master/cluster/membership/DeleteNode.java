package dev.covey.master.cluster.membership;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.OptionalLong;

/**
 * Permanently removes a node and its inbounds. Its key is no longer accepted and its id is never reused. The last
 * master cannot be removed.
 *
 * @param node id or name
 * @param revision the expected revision, if any
 * @param abandon whether its instances and volumes are left as on a lost worker, instead of preventing the removal
 */
public record DeleteNode(String node, OptionalLong revision, boolean abandon) implements Command {

    private static final int MAX_AT_ONCE = 30;

    /** Removes a node that has no instances or volumes. */
    public DeleteNode(String node, OptionalLong revision) {
        this(node, revision, false);
    }

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        Resource<NodeSpec, NodeStatus> old = resources.find(CoreKinds.NODE, node);
        CommandPreconditions.revision(old, revision);
        check(resources, old, "");
        if (!abandon) {
            checkEmpty(resources, old);
        }
        List<Resource<InboundSpec, InboundStatus>> inbounds = inbounds(resources, old.id());
        TransactionBuilder builder = context.newTransaction();
        inbounds.stream().limit(MAX_AT_ONCE).forEach(builder::delete);
        String detail = "name " + old.name() + ", inbounds " + inbounds.size();
        if (inbounds.size() > MAX_AT_ONCE) {
            // The caller must confirm the last part before the first one is committed.
            context.dataLoss()
                    .check(resources, context.newTransaction().delete(old).changes());
            return CommandPlan.of(builder, old.key(), detail).partial();
        }
        builder.delete(old)
                .expectUnchanged(Key.specPrefix(VpnKinds.INBOUND))
                .expectUnchanged(Key.statusPrefix(GuestKinds.INSTANCE))
                .expectUnchanged(Key.specPrefix(GuestKinds.VOLUME))
                .expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        return CommandPlan.of(builder, old.key(), detail);
    }

    /**
     * Rejects removing the last master, or any node while the topology is locked.
     *
     * @param operation the id of the operation that asks for it; empty for none
     */
    public static void check(Resources resources, Resource<NodeSpec, NodeStatus> node, String operation) {
        CommandPreconditions.unlocked(resources, operation);
        boolean another =
                resources.list(CoreKinds.NODE).stream().anyMatch(n -> n.spec().master() && !n.id().equals(node.id()));
        if (node.spec().master() && !another) {
            throw CommandPreconditions.conflict(
                    "last_master", "'" + node.name() + "' is the last master. Join another master first.");
        }
    }

    /** Refuses a node that still has instances, or a load balancer in the middle of a drain. */
    public static void checkEmpty(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        checkNoInstances(resources, node);
        checkNoVolumes(resources, node);
        boolean draining = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer -> balancer.node().equals(node.id()))
                .anyMatch(b -> b.isIn(Phase.WITHDRAWN) || b.isIn(Phase.CLOSING));
        if (draining
                && node.status()
                        .filter(s -> s.state() == NodeStatus.State.READY)
                        .isPresent()) {
            throw CommandPreconditions.conflict(
                    "balancer_draining",
                    "A load balancer on '%s' is still draining. Try again when 'covey loadbalancer list' shows it as stopped."
                            .formatted(node.name()));
        }
    }

    /**
     * Rejects a node that still has instances. Standalone ones must be deleted explicitly; those of elastic clusters
     * move when the node is drained.
     */
    private static void checkNoInstances(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        List<Resource<InstanceSpec, InstanceStatus>> all = resources.list(GuestKinds.INSTANCE).stream()
                .filter(i -> i.status().filter(s -> s.node().equals(node.id())).isPresent())
                .toList();
        List<String> guests = all.stream()
                .filter(i -> i.spec().owner().isEmpty())
                .map(Resource::name)
                .sorted()
                .toList();
        if (guests.size() < all.size()) {
            throw CommandPreconditions.conflict(
                    "has_instances",
                    "Node '%1$s' runs instances of elastic clusters. Run 'covey node drain %2$s' and try again after they have moved."
                            .formatted(node.name(), ShellWords.lastArgument(node.name())));
        }
        if (!guests.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "has_instances",
                    "Node '%s' still has instances: %s. Delete them first, or migrate them."
                            .formatted(node.name(), String.join(", ", guests)));
        }
    }

    /** Rejects a node that has the only current copy of a volume. */
    private static void checkNoVolumes(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        List<String> names = resources.list(GuestKinds.VOLUME).stream()
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().node().equals(node.id()) && !volume.isShared())
                .map(PlacedVolume::name)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "has_volumes",
                    "Node '%s' still has volumes: %s. Migrate them with an instance, or delete them."
                            .formatted(node.name(), String.join(", ", names)));
        }
    }

    /** The inbounds that go with a node. */
    public static List<Resource<InboundSpec, InboundStatus>> inbounds(Resources resources, String node) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(i -> i.spec().node().equals(node))
                .toList();
    }
}
