package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;

/**
 * Accepts a node's next key alongside its current one. Rejected unless a key rotation was requested.
 *
 * @param node id
 * @param pin SHA-256 of the next public key, hex
 */
public record AcceptKey(String node, String pin) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "accept-key";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> its = context.resources().require(CoreKinds.NODE, node);
        StoreRow row = context.resources()
                .view()
                .get(KeyChange.row(node))
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "other_key",
                        "The request is not for the pinned key of node '%s'. Join".formatted(its.name())
                                + " the machine again."));
        TransactionBuilder builder = context.newTransaction();
        if (!KeyChange.isNext(context.resources().view(), node, pin)) {
            builder.expect(row.key(), row.modRevision()).put(new KeyChange(pin).put(node));
        }
        return CommandPlan.of(builder, its.key(), "name " + its.name() + ", key " + pin);
    }
}
