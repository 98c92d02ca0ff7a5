package dev.covey.master.cluster.operations;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.FieldChecks;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import java.util.List;

/** REST endpoints for operations that wait for a confirmation code. */
public final class ConfirmationEndpoints {

    private static final String TAG = "operations";
    private static final String ONE = SELF + "/operations/{operation}";

    private final CommandExecutor executor;
    private final StoreSealer seals;

    /** Creates the endpoints. */
    public ConfirmationEndpoints(CommandExecutor executor, StoreSealer seals) {
        this.executor = executor;
        this.seals = seals;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":confirm",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Confirms an operation with its code.",
                                        ConfirmOperationRequest.class,
                                        OperationView.class)
                                .withoutPlan(),
                        this::confirm),
                ApiEndpoint.reads(
                        ONE + "/code",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                TAG,
                                "Returns an operation's confirmation code. Requires root on the" + " active master.",
                                ConfirmationEndpoints.OperationCodeView.class),
                        this::code));
    }

    /** Has no dry run, which would let somebody guess the code without using up attempts. */
    private ApiResponse confirm(ApiCall call) {
        var body = call.body(ConfirmOperationRequest.class);
        String code = body.code();
        FieldChecks.text("code", code, 1, 64);
        String name = call.variable("operation");
        CommandResult result = executor.execute(call, new ConfirmOperation(name, code, seals));
        Resource<OperationSpec, OperationStatus> now = executor.reader().local().find(CoreKinds.OPERATION, name);
        ConfirmationCode confirmation = now.spec().confirmation().orElseThrow();
        if (!confirmation.given()) {
            throw new ProblemException(new Problem.Forbidden(
                    "wrong_code",
                    "Wrong code for operation '%s'. You can".formatted(now.name())
                            + " try %s.".formatted(PluralForms.count(confirmation.triesLeft(), "more time"))));
        }
        return CommandExecutor.withWriteHeaders(executor.show(executor.reading(call), now), call, result);
    }

    private ApiResponse code(ApiCall call) {
        boolean root = call.caller().actor().name().startsWith("root@")
                && !call.caller().forwarded()
                && call.caller().session().isEmpty();
        if (!root || !executor.live().leadership().leadershipState().isActive()) {
            throw new ProblemException(new Problem.Forbidden(
                    "root_only",
                    "Only root on the active master itself may do this. Find it with 'covey masters' and"
                            + " log in there."));
        }
        ReadResult readResult = executor.reading(call);
        Resource<OperationSpec, OperationStatus> operation =
                readResult.resources().find(CoreKinds.OPERATION, call.variable("operation"));
        ConfirmationCode confirmation = operation
                .spec()
                .confirmation()
                .filter(c -> !c.given() && c.triesLeft() > 0)
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_code_awaited", "Operation '%s' is not waiting for a code.".formatted(operation.name())));
        return ApiResponse.json(new OperationCodeView(seals.open(operation.key().specRow(), confirmation.code())));
    }

    /**
     * The request to confirm the operation.
     *
     * @param code From the email, or from 'covey operation show --code'.
     */
    record ConfirmOperationRequest(String code) {
        @Override
        public String toString() {
            return "ConfirmOperationRequest[redacted]";
        }
    }

    /** The code that an operation waits for. */
    record OperationCodeView(String code) {
        @Override
        public String toString() {
            return "OperationCodeView[redacted]";
        }
    }
}
