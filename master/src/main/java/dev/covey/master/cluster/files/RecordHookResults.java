package dev.covey.master.cluster.files;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.List;

/** Stores the results of a node's hooks, and deletes the results of removed nodes. */
record RecordHookResults(Resource<NodeSpec, NodeStatus> node, ConfigProtocol.Report report) implements Command {
    private static final int MAX_DROPPED = 100;

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "config-results";
    }

    @Override
    public boolean isAudited() {
        return false;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        StoreView view = context.resources().view();
        ConfigTree tree = new ConfigTree(view);
        List<ConfigProtocol.HookResult> results = tree.policy().hooks(node).stream()
                .flatMap(hook -> report.results().stream()
                        .filter(result -> result.path().equals(hook.path()))
                        .limit(1))
                .toList();
        TransactionBuilder builder = context.newTransaction();
        if (!results.equals(tree.results(node.id()))) {
            context.resources().require(CoreKinds.NODE, node.id());
            builder.put(ConfigTree.RESULTS + node.id(), new ConfigProtocol.Report(results));
            view.list(ConfigTree.RESULTS).stream()
                    .filter(row -> !context.resources().exists(CoreKinds.NODE, row.id()))
                    .limit(MAX_DROPPED)
                    .forEach(row -> builder.delete(row.key()));
        }
        return CommandPlan.of(builder, node.key(), "");
    }
}
