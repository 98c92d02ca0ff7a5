package dev.covey.master.cluster.deletion;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/** Serves {@code DELETE /v1/clusters/self}, and rejects other changes during a deletion. Thread-safe. */
public record ClusterDeletionEndpoints(
        CommandExecutor executor, StoreSealer seals, IdGenerator ids, NodeWorkloads workloads) {

    private static final QueryParameter FORCE = QueryParameter.flag("force", "Ignores unreachable nodes and clouds.");

    /** Returns the endpoint. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.writes(
                RequestMethod.DELETE,
                ApiEndpoint.SELF,
                AccessLevel.ADMIN,
                new EndpointDoc(
                                "clusters",
                                "Starts an operation that deletes this cluster after a confirmation code and a final backup.",
                                EndpointDoc.Payload.NONE,
                                202,
                                EndpointDoc.Payload.of(OperationView.class))
                        .with(FORCE),
                this::delete));
    }

    private ApiResponse delete(ApiCall call) {
        boolean force = FORCE.isSet(call);
        return call.isDryRun()
                ? ApiResponse.json(
                        ClusterDeletionPlanner.plan(executor.reading(call).resources(), force, workloads))
                : executor.accept(call, new StartClusterDeletion(ids.id(), force, seals));
    }

    /**
     * Makes an endpoint reject changes after a deletion is confirmed, because the final backup would miss them. People
     * can still log in, and cancel the operation until the point of no return.
     */
    public ApiEndpoint guard(ApiEndpoint endpoint) {
        if (endpoint.reach() != ForwardingPolicy.ACTIVE) {
            return endpoint;
        }
        return endpoint.withHandler(call -> {
            if (!call.request().method().safe()
                    && !call.request().target().path().equals("/v1/session")) {
                check(endpoint.doc().tag().equals("operations"));
            }
            return endpoint.handler().handle(call);
        });
    }

    /** Throws once a deletion is confirmed. For changes that {@link #guard} does not see. */
    public void requireWritable() {
        check(false);
    }

    private void check(boolean controlsOperation) {
        Resources resources = executor.reader().local();
        DeletionRecord.committed(resources.view()).ifPresent(tombstone -> {
            throw CommandPreconditions.conflict(
                    "cluster_deleted", "The cluster is deleted, and its nodes are stopping.");
        });
        StartClusterDeletion.pending(resources)
                .filter(deletion -> !deletion.spec().awaitsCode() && !controlsOperation)
                .ifPresent(deletion -> {
                    throw new ProblemException(new Problem.Locked(
                            deletion.id(),
                            "The cluster is being deleted. To keep it, run 'covey operation cancel %s'."
                                    .formatted(deletion.name())));
                });
    }
}
