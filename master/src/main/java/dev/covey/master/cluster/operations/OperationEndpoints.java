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
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Kind;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;
import java.util.Optional;

/** REST endpoints for long-running operations and for events. */
public final class OperationEndpoints {

    private static final String TAG = "operations";
    private static final String ALL = SELF + "/operations";
    private static final String ONE = ALL + "/{operation}";

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final ServerProvisioner provisioner;

    /** Creates the endpoints. */
    public OperationEndpoints(CommandExecutor executor, ListHandler lists, ServerProvisioner provisioner) {
        this.executor = executor;
        this.lists = lists;
        this.provisioner = provisioner;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists operations, by name.", OperationView.class),
                        call -> lists.of(call, Kind.OPERATION)),
                ApiEndpoint.reads(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns an operation with its stages and log.", OperationView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":retry",
                        AccessLevel.ADMIN,
                        new EndpointDoc(
                                TAG,
                                "Retries a failed operation. Credentials must be sent again.",
                                EndpointDoc.Payload.of(RetryOperationRequest.class),
                                200,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::retry),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":cancel",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Cancels an operation.", OperationView.class),
                        call -> executor.change(call, new CancelOperation(call.variable("operation")))),
                ApiEndpoint.reads(
                        SELF + "/events",
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists events, newest first.", EventView.class),
                        call -> lists.of(call, Kind.EVENT)));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.OPERATION, call.variable("operation")));
    }

    private ApiResponse retry(ApiCall call) {
        var body = call.body(RetryOperationRequest.class);
        Optional<ServerProvisioner.Access> access = body.server().map(NodeInputParser::access);
        Resource<OperationSpec, OperationStatus> operation =
                executor.reader().local().find(Type.OPERATION, call.variable("operation"));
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
