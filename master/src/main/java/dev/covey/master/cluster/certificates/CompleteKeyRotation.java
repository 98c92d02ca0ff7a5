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
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * Completes a node's key rotation: once it presents its next key, only that key is accepted.
 *
 * @param node id
 */
public record CompleteKeyRotation(String node) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "take-key";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> its = context.resources().require(CoreKinds.NODE, node);
        StoreView view = context.resources().view();
        TransactionBuilder builder = context.newTransaction();
        Optional<StoreRow> row = view.get(KeyChange.row(node));
        ObservedCertificates.of(view, node)
                .own()
                .map(ObservedCertificates.Item::keyPin)
                .filter(pin -> KeyChange.isNext(view, node, pin))
                .ifPresent(pin -> {
                    builder.update(its, its.spec().withKeyPin(pin));
                    builder.expect(row.orElseThrow().key(), row.get().modRevision());
                    builder.delete(row.get().key());
                });
        return CommandPlan.of(builder, its.key(), "name " + its.name());
    }
}
