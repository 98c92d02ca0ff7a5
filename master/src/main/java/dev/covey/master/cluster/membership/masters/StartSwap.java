package dev.covey.master.cluster.membership.masters;

import dev.covey.master.cluster.membership.NodeAddressCheck;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;

/**
 * Starts an operation that replaces the active master with a worker, once its code is confirmed.
 *
 * @param id that the operation will have
 * @param node id or name of the worker
 * @param from id of the active master
 */
public record StartSwap(String id, String node, String from, StoreSealer seals) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "swap";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        CommandPreconditions.unlocked(resources);
        Resource<NodeSpec, NodeStatus> to = resources.find(CoreKinds.NODE, node);
        Resource<NodeSpec, NodeStatus> old = resources.require(CoreKinds.NODE, from);
        check(to);
        NodeAddressCheck.mustServeAllNodes(resources, to.name(), to.spec());
        AddMaster.mustFit(resources, to);
        return new StartOperation(
                        id,
                        OperationSpec.MASTER_SWAP,
                        "%s to %s".formatted(old.name(), to.name()),
                        OperationSpec.swap(to.id(), old.id()))
                .planWithCode(
                        context,
                        seals,
                        "master_swap",
                        "A master swap from '%s' to '%s' was requested.".formatted(old.name(), to.name()));
    }

    private static void check(Resource<NodeSpec, NodeStatus> to) {
        if (to.spec().witness()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "'%s' is a witness and cannot take over: it only votes. Choose another.".formatted(to.name()));
        }
        if (to.spec().master() && !to.spec().observer()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "'%s' is already a master, and only a worker can take over in a swap. For a voting standby, use"
                                    .formatted(to.name())
                            + " 'covey master transfer'.");
        }
        if (to.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "node_not_ready",
                    "Node '%s' is not Ready: its agent is not reporting. Bring it back".formatted(to.name())
                            + " first; see 'covey nodes'.");
        }
    }
}
