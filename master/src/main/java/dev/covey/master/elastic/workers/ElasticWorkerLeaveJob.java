package dev.covey.master.elastic.workers;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.NodeMapping;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Drains the worker of a leaving VPN instance, and removes it once the instance is gone. */
public record ElasticWorkerLeaveJob(JobCommandRunner steps, NodeWorkloads workloads) implements OperationJob {

    private static final String LEAVE = "Remove the worker";

    @Override
    public String type() {
        return ElasticWorkerSetup.LEAVES;
    }

    @Override
    public List<String> stages() {
        return List.of(LEAVE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(LEAVE);
        String id = context.parameters(ElasticWorkerSetup.Parameters.class).instance();
        Optional<Resource<NodeSpec, NodeStatus>> node = ElasticWorkerSetup.node(context.resources(), id);
        if (node.isEmpty()) {
            return "the worker was already removed";
        }
        if (context.resources().get(GuestKinds.INSTANCE, id).isPresent()) {

            steps.run(
                    context,
                    "drain",
                    new NodeMapping(workloads).setAvailability(node.get().id(), NodeSpec.Availability.DRAINED));
            return "the worker is drained";
        }
        steps.run(context, "remove", new DeleteNode(node.get().id(), OptionalLong.empty(), workloads));
        return "the worker was removed";
    }
}
