package dev.covey.master.cluster.shutdown;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.runtime.ids.IdGenerator;
import java.util.Optional;

/** The REST endpoint that starts a {@link ClusterShutdownJob}. */
public record ClusterShutdownEndpoint(CommandExecutor executor, IdGenerator ids) {
    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                ApiEndpoint.SELF + "/nodes:shutdown",
                AccessLevel.ADMIN,
                new EndpointDoc(
                        "nodes",
                        "Stops all workloads, replicates their volumes, and powers all machines off.",
                        EndpointDoc.Payload.of(ShutdownRequest.class),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                this::start);
    }

    private ApiResponse start(ApiCall call) {
        var parameters = new ClusterShutdownJob.Parameters(
                call.body(ShutdownRequest.class).force().orElse(false));
        return executor.accept(call, new StartOperation(ids.id(), ClusterShutdownJob.TYPE, "all nodes", parameters));
    }

    /**
     * The request to shut the cluster down.
     *
     * @param force Whether to leave out the nodes that are not ready or cannot power off. Default: to refuse.
     */
    record ShutdownRequest(Optional<Boolean> force) {}
}
