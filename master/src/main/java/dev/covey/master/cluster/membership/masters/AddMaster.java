package dev.covey.master.cluster.membership.masters;

import dev.covey.master.cluster.membership.NodeAddressCheck;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.HashSet;
import java.util.Set;

/**
 * Adds the master role to a node, which then gets the master keys and joins the Raft group as a learner. An observer
 * becomes eligible to vote; other masters are unchanged.
 *
 * @param node id or name
 * @param operation the id of the operation that asks for it; empty for none
 */
public record AddMaster(String node, String operation) implements Command {

    /** The maximum size of the Raft group. */
    private static final int MAX_MASTERS = 15;

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "add-master";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        Resource<NodeSpec, NodeStatus> old = resources.find(CoreKinds.NODE, node);
        CommandPreconditions.unlocked(resources, operation);
        TransactionBuilder builder = context.newTransaction();
        if (!old.spec().master()) {
            check(resources, old);
            Set<NodeRole> roles = new HashSet<>(old.spec().roles());
            roles.add(NodeRole.MASTER);
            builder.update(old, old.meta().next(), old.spec().withRoles(roles));
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        } else if (old.spec().observer()) {
            builder.update(old, old.meta().next(), old.spec().withRoles(voting(old.spec())));
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }

    /** Returns the node's roles without the observer role. */
    public static Set<NodeRole> voting(NodeSpec observer) {
        Set<NodeRole> roles = new HashSet<>(observer.roles());
        roles.remove(NodeRole.OBSERVER);
        return roles;
    }

    /** Refuses a node that has too little memory for the database. */
    static void mustFit(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        ObservedNode.tooSmall(resources.view(), node).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
    }

    private static void check(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        if (node.spec().witness()) {
            throw CommandPreconditions.conflict(
                    "witness",
                    "'%s' is a witness, and only a worker can become a master. Choose another.".formatted(node.name()));
        }
        if (node.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "node_not_ready",
                    "Node '%s' is not Ready: its agent is not reporting. Bring it back".formatted(node.name())
                            + " first; see 'covey nodes'.");
        }
        NodeAddressCheck.mustServeAllNodes(resources, node.name(), node.spec());
        mustFit(resources, node);
        long masters = resources.list(CoreKinds.NODE).stream()
                .filter(n -> n.spec().master())
                .count();
        if (masters >= MAX_MASTERS) {
            throw CommandPreconditions.conflict(
                    "quorum_full", "A cluster can have at most %d masters. Remove one first.".formatted(MAX_MASTERS));
        }
    }
}
