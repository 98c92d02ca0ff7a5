package dev.covey.master.cluster.packages;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Optional;

/** The REST endpoint that starts a {@link PrepareNodeJob}. */
public record PrepareNodeEndpoint(CommandExecutor executor, IdGenerator ids) {
    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                ApiEndpoint.SELF + "/nodes/{node}:prepare",
                AccessLevel.ADMIN,
                new EndpointDoc(
                        "nodes",
                        "Installs the distribution's packages that a node needs for its work.",
                        EndpointDoc.Payload.of(PrepareNodeRequest.class),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                this::prepare);
    }

    private ApiResponse prepare(ApiCall call) {
        Optional<List<ProgramSet>> asked = call.body(PrepareNodeRequest.class).programs();
        Resource<NodeSpec, NodeStatus> node =
                executor.reading(call).resources().find(CoreKinds.NODE, call.variable("node"));
        FieldChecks.that(node.spec().worker() || asked.isPresent(), "node", "a worker", node.name());
        List<ProgramSet> sets = asked
                .orElseGet(() -> ProgramSet.forPurposes(node.spec().purposes()))
                .stream()
                .distinct()
                .sorted()
                .toList();
        FieldChecks.require(!sets.isEmpty(), "programs", "must include at least one kind of work.");
        if (node.status()
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isEmpty()) {
            throw CommandPreconditions.conflict(
                    "node_not_ready", "Node '%s' is not ready. Try again when it is.".formatted(node.name()));
        }
        return executor.accept(
                call,
                new StartOperation(
                        ids.id(), PrepareNodeJob.TYPE, node.name(), new PrepareNodeJob.Parameters(node.id(), sets)));
    }

    /**
     * The request to prepare the node.
     *
     * @param programs The work to install programs for. Default: the worker's purposes.
     */
    record PrepareNodeRequest(Optional<List<ProgramSet>> programs) {}
}
