package dev.covey.master.cluster.compromise;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.nodes.CompromiseResponse;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plans the removal of a compromised node. The node is removed before any key is replaced, so it never receives a new
 * key.
 */
public record CompromisePlanner(NodeWorkloads workloads) implements CompromiseResponse {

    @Override
    public List<String> describe(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        NodeExposure exposure = new NodeExposure(resources, node, workloads);
        return Stream.concat(exposure.automatic().stream(), exposure.manual().stream())
                .toList();
    }

    @Override
    public Command after(DeleteNode removal) {
        return new Removal(removal);
    }

    private record Removal(DeleteNode removal) implements Command {

        @Override
        public Kind kind() {
            return removal.kind();
        }

        @Override
        public String verb() {
            return removal.verb();
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            CommandPlan plan = removal.plan(context);
            if (!plan.last()) {
                return plan;
            }
            var node = context.resources().find(CoreKinds.NODE, removal.node());
            NodeExposure exposure = new NodeExposure(context.resources(), node, removal.workloads());
            var parameters = new CompromisedNodeJob.Parameters(
                    exposure.renewable().stream().map(Resource::id).toList(), exposure.manual());
            CommandPlan start = new StartOperation(context.ids().id(), CompromisedNodeJob.TYPE, node.name(), parameters)
                    .plan(context);
            TransactionBuilder builder = start.builder()
                    .addAll(plan.builder().conditions(), plan.builder().changes());
            exposure.joinStrings().forEach(builder::delete);
            return CommandPlan.of(builder, start.subject(), plan.detail() + ", compromised");
        }
    }
}
