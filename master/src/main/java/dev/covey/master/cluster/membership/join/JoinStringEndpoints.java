package dev.covey.master.cluster.membership.join;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.FlattenedFields;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec.Admission;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST endpoints for join strings and for approving machines that wait to join. */
public record JoinStringEndpoints(CommandExecutor executor, KindEndpoints kinds, JoinCommandFormatter formatter) {

    private static final String ALL = SELF + "/join-strings";
    private static final long HOUR = 3600;

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(
                                CoreKinds.JOIN_STRING,
                                JoinStringView.class,
                                (resource, spec, _) -> JoinStringView.of(resource, spec))
                        .at(ALL, "{joinString}")
                        .write("delete", "Revokes a join string.", write -> new DeleteJoinString(write.target()))
                        .write(
                                "approve",
                                "Approves a pending join request.",
                                DecideJoinRequest.class,
                                write -> decide(write, true))
                        .write(
                                "reject",
                                "Rejects a pending join request.",
                                DecideJoinRequest.class,
                                write -> decide(write, false)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                "join-strings",
                                "Creates a join string. It is shown only once.",
                                CreateJoinStringRequest.class,
                                JoinStringWithSecretView.class),
                        this::create));
    }

    private static Command decide(WriteRequest write, boolean approved) {
        return new DecideJoin(
                write.target(), write.body(DecideJoinRequest.class).request(), approved);
    }

    private ApiResponse create(ApiCall call) {
        var body = call.body(CreateJoinStringRequest.class);
        CreateJoinString create = new CreateJoinString(
                NodeInputParser.roles(body.role()),
                Duration.ofSeconds(body.ttlSeconds().map(Integer::longValue).orElse(HOUR)),
                body.uses().orElse(1),
                body.cidr().orElse(""),
                body.approval().orElse(false) ? Admission.APPROVED : Admission.AT_ONCE,
                body.purposes().map(NodePurpose::checked).orElse(NodePurpose.ALL));
        CommandResult result = executor.execute(call, create);
        if (result.secret().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "already_done",
                    "This request id already created a join string, and its secret is shown only once."
                            + " Create another one.");
        }
        Resources resources = executor.reader().local();
        var string = resources.require(CoreKinds.JOIN_STRING, result.key().id());
        String text = formatter.text(
                resources, string.id(), string.spec(), result.secret().get());
        var view = new JoinStringWithSecretView(
                JoinStringView.of(string, string.spec()), text, formatter.command(resources, text));
        return CommandExecutor.withWriteHeaders(ApiResponse.json(201, view), call, result);
    }

    /**
     * The request to create a join string.
     *
     * @param role worker (the default), master, master,worker, witness or observer.
     * @param ttlSeconds How long it is valid. Default: an hour.
     * @param uses How many machines may join with it. Default: 1.
     * @param cidr The range that they must come from. Default: any.
     * @param approval Whether an administrator must approve each machine.
     * @param purposes What a worker that joins with it may be given. Default: all.
     */
    record CreateJoinStringRequest(
            Optional<String> role,
            @IntRange(min = 60, max = 30 * 24 * 3600) Optional<Integer> ttlSeconds,
            @IntRange(min = 1, max = 1000) Optional<Integer> uses,
            Optional<String> cidr,
            Optional<Boolean> approval,
            Optional<List<NodePurpose>> purposes) {}

    /**
     * The request to decide the join.
     *
     * @param request Identifies one of the join string's pending requests.
     */
    record DecideJoinRequest(String request) {}

    /** A new join string with its secret and install command. */
    record JoinStringWithSecretView(@FlattenedFields JoinStringView stored, String joinString, String command) {

        @Override
        public String toString() {
            return "JoinStringWithSecretView[redacted]";
        }
    }
}
