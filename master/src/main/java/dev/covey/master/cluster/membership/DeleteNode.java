package dev.covey.master.cluster.membership;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePart;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.OptionalLong;

/**
 * Permanently removes a node and its {@link NodePart}s. Its key is no longer accepted and its id is never reused. The
 * last master cannot be removed.
 *
 * @param node id or name
 * @param revision the expected revision, if any
 * @param abandon whether its instances and volumes are left as on a lost worker, instead of preventing the removal
 */
public record DeleteNode(String node, OptionalLong revision, boolean abandon, NodeWorkloads workloads)
        implements Command {
    /** The kinds whose resources are deleted with their node. */
    static final List<Kind> PARTS = KindCatalog.implementing(NodePart.class);

    private static final int MAX_AT_ONCE = 30;

    /** Removes a node that has no instances or volumes. */
    public DeleteNode(String node, OptionalLong revision, NodeWorkloads workloads) {
        this(node, revision, false, workloads);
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
            checkEmpty(resources, old, workloads);
        }
        List<Resource<?, ?>> parts = parts(resources, old.id());
        TransactionBuilder builder = context.newTransaction();
        parts.stream().limit(MAX_AT_ONCE).forEach(builder::delete);
        String detail = "name " + old.name() + ", dependent resources " + parts.size();
        if (parts.size() > MAX_AT_ONCE) {
            // The caller must confirm the last part before the first one is committed.
            context.dataLoss()
                    .check(resources, context.newTransaction().delete(old).changes());
            return CommandPlan.of(builder, old.key(), detail).partial();
        }
        builder.delete(old).expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        PARTS.forEach(kind -> builder.expectUnchanged(Key.specPrefix(kind)));
        workloads.expectSamePlacements(builder);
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

    /** Refuses a node that still has something which the user must move or delete first. */
    public static void checkEmpty(Resources resources, Resource<NodeSpec, NodeStatus> node, NodeWorkloads workloads) {
        workloads.products().forEach(product -> product.requireRemovable(resources, node));
    }

    /** Returns the resources that are deleted with the node with this id, such as its inbounds. */
    public static List<Resource<?, ?>> parts(Resources resources, String node) {
        return PARTS.stream()
                .<Resource<?, ?>>flatMap(kind -> resources.list(kind.type()).stream())
                .filter(part -> ((NodePart) part.spec()).node().equals(node))
                .toList();
    }
}
