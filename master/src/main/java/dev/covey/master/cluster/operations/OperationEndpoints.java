package dev.covey.master.cluster.operations;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.notifications.EventView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.BulkParameters;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.AccessRole;
import java.util.List;
import java.util.Optional;

/** REST endpoints for long-running operations and for events. */
public record OperationEndpoints(
        CommandExecutor executor, KindEndpoints kinds, ListHandler lists, ServerProvisioner provisioner) {

    private static final String TAG = "operations";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(
                                CoreKinds.OPERATION,
                                OperationView.class,
                                (resource, spec, _) -> OperationView.of(resource, spec))
                        .writtenBy(AccessLevel.WRITER)
                        .openToResellers()
                        .write("cancel", "Cancels an operation.", write -> new CancelOperation(write.target())),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        SELF + "/operations/{operation}:retry",
                        AccessLevel.WRITER,
                        new EndpointDoc(
                                        TAG,
                                        "Retries a failed or cancelled operation. Credentials must be sent again. Roles other than admin retry only their own bulk changes.",
                                        EndpointDoc.Payload.of(RetryOperationRequest.class),
                                        200,
                                        EndpointDoc.Payload.of(OperationView.class))
                                .forResellers(),
                        this::retry),
                kinds.bulkResults(),
                ApiEndpoint.reads(
                        SELF + "/events",
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists events, newest first.", EventView.class),
                        call -> lists.of(call, CoreKinds.EVENT, EventView.class)));
    }

    private ApiResponse retry(ApiCall call) {
        var body = call.body(RetryOperationRequest.class);
        CommandActor actor = call.caller().actor();
        Resource<OperationSpec, OperationStatus> operation =
                actor.find(executor.reader().local(), CoreKinds.OPERATION, call.variable("operation"));
        if (body.server().isPresent() || !BulkParameters.isOwnedBy(operation.spec(), actor)) {
            actor.require(AccessRole.ADMIN);
        }
        Optional<ServerProvisioner.Access> access = body.server().map(NodeInputParser::access);
        access.filter(_ -> !call.isDryRun()).ifPresent(a -> provisioner.remember(operation.id(), a));
        return executor.change(call, new RetryOperation(operation.id()));
    }

    /**
     * The request to retry the operation.
     *
     * @param server For an operation that logs in over SSH: the credentials again.
     */
    record RetryOperationRequest(Optional<NodeInputParser.SshServerRequest> server) {}
}
