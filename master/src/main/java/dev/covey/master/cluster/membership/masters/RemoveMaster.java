package dev.covey.master.cluster.membership.masters;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.HashSet;
import java.util.Set;

/**
 * Demotes a master to a worker. If the master is active, it first transfers leadership. It then leaves the Raft group,
 * and deletes its database and master keys. A node that is already a worker is unchanged.
 *
 * @param node id or name
 * @param operation the id of the operation that asks for it; empty for none
 */
public record RemoveMaster(String node, String operation) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "remove-master";
    }

    /** Refuses a witness: it has nothing that a worker needs. */
    public static void mustBeNoWitness(Resource<NodeSpec, NodeStatus> node) {
        if (node.spec().witness()) {
            throw CommandPreconditions.conflict(
                    "witness",
                    "'%s' is a witness, and only a master can become a worker. Remove it with".formatted(node.name())
                            + " 'covey node remove'.");
        }
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> old = context.resources().find(CoreKinds.NODE, node);
        mustBeNoWitness(old);
        TransactionBuilder builder = context.newTransaction();
        if (old.spec().master()) {
            DeleteNode.check(context.resources(), old, operation);
            Set<NodeRole> roles = new HashSet<>(old.spec().roles());
            roles.remove(NodeRole.MASTER);
            roles.remove(NodeRole.OBSERVER);
            roles.add(NodeRole.WORKER);
            builder.update(old, old.meta().next(), old.spec().withRoles(roles));
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
