package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.EventView;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.work.CancelOperation;
import dev.covey.master.command.work.RetryOperation;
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

    private final Desk desk;
    private final Lists lists;
    private final Provisioner provisioner;

    /** Creates the endpoints. */
    public OperationEndpoints(Desk desk, Lists lists, Provisioner provisioner) {
        this.desk = desk;
        this.lists = lists;
        this.provisioner = provisioner;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists operations, by name.", OperationView.class),
                        call -> lists.of(call, Kind.OPERATION)),
                Endpoint.reads(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Returns an operation with its stages and log.",
                                OperationView.class),
                        this::get),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":retry",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Retries a failed operation. Credentials must be sent again.",
                                Doc.Payload.of(RetryOperationRequest.class),
                                200,
                                Doc.Payload.of(OperationView.class)),
                        this::retry),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":cancel",
                        Access.ADMIN,
                        Doc.reads(TAG, "Cancels an operation.", OperationView.class),
                        call -> desk.change(call, new CancelOperation(call.variable("operation")))),
                Endpoint.reads(
                        SELF + "/events",
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists events, newest first.", EventView.class),
                        call -> lists.of(call, Kind.EVENT)));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(
                reading, reading.resources().find(Type.OPERATION, call.variable("operation")));
    }

    private Response retry(Call call) {
        var body = call.body(RetryOperationRequest.class);
        Optional<Provisioner.Access> access = body.server().map(Servers::access);
        Resource<OperationSpec, OperationStatus> operation =
                desk.reader().local().find(Type.OPERATION, call.variable("operation"));
        access.ifPresent(a -> provisioner.remember(operation.id(), a));
        return desk.change(call, new RetryOperation(operation.id()));
    }

    /** The request to retry the operation. */
    record RetryOperationRequest(Optional<Servers.SshServerRequest> server) {}
}
