package dev.covey.master.elastic.workers;

import dev.covey.master.cluster.membership.NodeMapping;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.vpn.inbounds.InboundKind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Joins an instance of an elastic VPN cluster as a worker and gives it an inbound.
 *
 * @param writer writes the shell command with which the instance joins
 * @param pause sleeps for the given duration
 */
public record ElasticWorkerJoinJob(
        JobCommandRunner steps,
        StartElasticWorker.Writer writer,
        StoreSealer seals,
        NodeWorkloads workloads,
        Clock clock,
        Consumer<Duration> pause)
        implements OperationJob {

    private static final String INVITE = "Create a join string";
    private static final String JOIN = "Wait for the worker to join";
    private static final String SERVE = "Wait for its inbound";
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Override
    public String type() {
        return ElasticWorkerSetup.JOINS;
    }

    @Override
    public List<String> stages() {
        return List.of(INVITE, JOIN, SERVE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        String id = context.parameters(ElasticWorkerSetup.Parameters.class).instance();
        context.stage(INVITE);
        steps.run(context, "invite", new StartElasticWorker(id, writer, seals));
        context.stage(JOIN);
        Resource<NodeSpec, NodeStatus> node = joined(context, id);
        context.stage(SERVE);
        LabelPatch own = new LabelPatch(Map.of(ElasticWorkerSetup.LABEL, Optional.of(id)));
        steps.run(context, "label", new NodeMapping(workloads).label(node.id(), own));
        Resource<InstanceSpec, InstanceStatus> instance = context.resources().require(GuestKinds.INSTANCE, id);
        String cluster = instance.spec().owner().orElseThrow().cluster();
        ElasticSpec.Vpn vpn = ElasticSpec.of(
                        context.resources().require(CoreKinds.CLUSTER, cluster).spec())
                .flatMap(ElasticSpec::vpn)
                .orElseThrow();
        if (context.resources().named(VpnKinds.INBOUND, instance.name()).isEmpty()) {
            ObjectNode inbound = Json.tree(vpn)
                    .put("name", instance.name())
                    .put("node", node.id())
                    .put("port", instance.spec().ports().getFirst().outside());
            inbound.putObject("labels").put(ElasticWorkerSetup.LABEL, id);
            WriteRequest request = WriteRequest.of("", inbound);
            steps.run(context, "inbound", InboundKind.withoutProbe(seals).command("create", request));
        }
        return "worker " + node.name();
    }

    private Resource<NodeSpec, NodeStatus> joined(JobContext context, String id) throws InterruptedException {
        long since = clock.nanos();
        while (clock.since(since).compareTo(JOIN_TIMEOUT) < 0) {
            context.step();
            Resources resources = context.resources();
            Optional<Resource<NodeSpec, NodeStatus>> node = resources
                    .named(
                            CoreKinds.NODE,
                            resources.require(GuestKinds.INSTANCE, id).name())
                    .filter(n ->
                            n.status().filter(ElasticWorkerJoinJob::isReady).isPresent());
            if (node.isPresent()) {
                return node.get();
            }
            pause.accept(POLL_INTERVAL);
        }
        throw new ProblemException(new Problem.Failed(
                "not_joined", "The instance did not join within ten minutes. Check 'covey instance logs'."));
    }

    private static boolean isReady(NodeStatus status) {
        return status.state() == NodeStatus.State.READY;
    }
}
