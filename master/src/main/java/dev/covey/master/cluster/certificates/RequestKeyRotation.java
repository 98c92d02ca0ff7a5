package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Asks a node to rotate its key. The node uses its current key until the new key is certified.
 *
 * @param node id
 */
public record RequestKeyRotation(String node) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "ask-new-key";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> its = context.resources().require(CoreKinds.NODE, node);
        TransactionBuilder builder = context.newTransaction();
        if (KeyChange.of(context.resources().view(), node).isEmpty()) {
            builder.expect(its.key().specRow(), its.revision());
            builder.expectAbsent(KeyChange.row(node)).put(new KeyChange("").put(node));
        }
        return CommandPlan.of(builder, its.key(), "name " + its.name());
    }
}
