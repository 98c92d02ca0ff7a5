package dev.covey.master.cluster.shutdown;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ShutDown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Shuts the cluster down. All nodes stop their workloads and replicate their volumes while the masters still run. So
 * singletons keep their leases until they have stopped, and the masters record that no write is missing.
 */
public record ClusterShutdownJob(NodeRequestBroker broker) implements OperationJob {
    static final String TYPE = "cluster-shutdown";

    private static final String CHECK = "Check the nodes";
    private static final String STOP = "Stop the workloads and replicate the volumes";
    private static final String POWER_OFF = "Power off";

    /** Whether to leave out the nodes that cannot be shut down. */
    @StoredAt("parameters/cluster-shutdown")
    record Parameters(boolean force) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(CHECK, STOP, POWER_OFF);
    }

    /** The next active master may be that of the next boot. */
    @Override
    public boolean resumable() {
        return false;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CHECK);
        List<Resource<NodeSpec, NodeStatus>> nodes = ableNodes(context);
        context.stage(STOP);
        NavigableMap<String, String> failures = new TreeMap<>();
        Map<String, JobRequest> stopping = new TreeMap<>();
        for (var node : nodes) {
            attempt(() -> stopping.put(
                            node.name(),
                            broker.start(context, node.id(), node.id(), order(ShutDown.Step.STOP_WORKLOADS))))
                    .ifPresent(why -> failures.put(node.name(), why));
        }
        for (Map.Entry<String, JobRequest> each : stopping.entrySet()) {
            attempt(each.getValue()::awaitEnd).ifPresent(why -> failures.put(each.getKey(), why));
        }
        // Nodes without workloads are of no use, so a cancellation changes nothing any more.
        context.scope().reportProgress(POWER_OFF, "");
        for (var node : nodes) {
            ask(node, ShutDown.Step.POWER_OFF).ifPresent(why -> failures.putIfAbsent(node.name(), why));
        }
        failures.forEach(
                (node, why) -> context.scope().reportProgress(POWER_OFF, "Node '%s': %s".formatted(node, why)));
        if (!failures.isEmpty()) {
            throw new ProblemException(new Problem.Failed(
                    "shutdown_incomplete",
                    "The cluster is powering off, but a step failed on %s. Node '%s': %s"
                            .formatted(
                                    PluralForms.count(failures.size(), "node"),
                                    failures.firstKey(),
                                    failures.firstEntry().getValue())));
        }
        return PluralForms.count(nodes.size(), "machine");
    }

    /** Returns the nodes to shut down, with the masters last. A node that is an instance stops with its host. */
    private List<Resource<NodeSpec, NodeStatus>> ableNodes(JobContext context) throws InterruptedException {
        List<Resource<NodeSpec, NodeStatus>> able = new ArrayList<>();
        for (var node : context.resources().complete().list(CoreKinds.NODE)) {
            if (node.meta().labels().containsKey(NodeSpec.INSTANCE_LABEL)) {
                continue;
            }
            Optional<String> obstacle = node.status()
                            .filter(status -> status.state() == NodeStatus.State.READY)
                            .isPresent()
                    ? ask(node, ShutDown.Step.CHECK)
                    : Optional.of("It is not ready.");
            if (obstacle.isEmpty()) {
                able.add(node);
            } else if (context.parameters(Parameters.class).force()) {
                context.log("Node '%s' is left out. %s".formatted(node.name(), obstacle.get()));
            } else {
                throw new ProblemException(new Problem.Failed(
                        "cannot_shut_down",
                        "Nothing was shut down, because of node '%s'. %s Repair it, or leave it out (--force)."
                                .formatted(node.name(), obstacle.get())));
            }
        }
        able.sort(Comparator.comparing(node -> node.spec().mayVote()));
        return able;
    }

    private Optional<String> ask(Resource<NodeSpec, NodeStatus> node, ShutDown.Step step) throws InterruptedException {
        return attempt(() -> broker.ask(node.id(), order(step)).close());
    }

    private static NodeRequest.Builder order(ShutDown.Step step) {
        return NodeRequest.newBuilder().setShutDown(ShutDown.newBuilder().setStep(step));
    }

    private interface NodeCall {
        void run() throws InterruptedException;
    }

    /** Returns why a call has failed; empty if it has not. */
    private static Optional<String> attempt(NodeCall call) throws InterruptedException {
        try {
            call.run();
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(ObservedNode.cut(e.problem().message()));
        }
    }
}
