package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.Done;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Seals;
import dev.covey.master.command.work.ConfirmOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.ConfirmationCode;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;

/** REST endpoints for operations that wait for a confirmation code. */
public final class Confirming {

    private static final String TAG = "operations";
    private static final String ONE = SELF + "/operations/{operation}";

    private final Desk desk;
    private final Seals seals;

    /** Creates the endpoints. */
    public Confirming(Desk desk, Seals seals) {
        this.desk = desk;
        this.seals = seals;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        ONE + ":confirm",
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Confirms an operation with its code.",
                                ConfirmOperationRequest.class,
                                OperationView.class),
                        this::confirm),
                Endpoint.reads(
                        ONE + "/code",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Returns an operation's confirmation code. Requires root on the"
                                        + " active master.",
                                Confirming.OperationCodeView.class),
                        this::code));
    }

    private Response confirm(Call call) {
        var body = call.body(ConfirmOperationRequest.class);
        String code = body.code();
        FieldChecks.text("code", code, 1, 64);
        String name = call.variable("operation");
        Done done = desk.done(call, new ConfirmOperation(name, code, seals));
        Resource<OperationSpec, OperationStatus> now =
                desk.reader().local().find(Type.OPERATION, name);
        ConfirmationCode confirmation = now.spec().confirmation().orElseThrow();
        if (!confirmation.given()) {
            throw new ProblemException(
                    new Problem.Forbidden(
                            "wrong_code",
                            "Expected the code of operation '%s', but the code is wrong. You can"
                                            .formatted(now.name())
                                    + " try %d more times.".formatted(confirmation.triesLeft())));
        }
        return Desk.written(desk.show(desk.reading(call), now), call, done);
    }

    private Response code(Call call) {
        boolean root =
                call.caller().actor().name().startsWith("root@")
                        && !call.caller().forwarded()
                        && call.caller().session().isEmpty();
        if (!root || !desk.live().leadership().leadershipState().isActive()) {
            throw new ProblemException(
                    new Problem.Forbidden(
                            "root_only",
                            "Expected root on the active master itself. Find it with 'covey"
                                    + " masters' and log in there."));
        }
        Reading reading = desk.reading(call);
        Resource<OperationSpec, OperationStatus> operation =
                reading.resources().find(Type.OPERATION, call.variable("operation"));
        ConfirmationCode confirmation =
                operation
                        .spec()
                        .confirmation()
                        .filter(c -> !c.given() && c.triesLeft() > 0)
                        .orElseThrow(
                                () ->
                                        Expect.conflict(
                                                "no_code_awaited",
                                                "Expected an operation that waits for its code, but"
                                                        + " '%s' does not."
                                                                .formatted(operation.name())));
        return Response.json(
                new OperationCodeView(seals.open(operation.key().specRow(), confirmation.code())));
    }

    /** The request to confirm the operation. */
    record ConfirmOperationRequest(String code) {}

    /** The code that an operation waits for. */
    record OperationCodeView(String code) {}
}
