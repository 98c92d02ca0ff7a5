package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.shape.JoinStringView;
import dev.covey.master.command.Done;
import dev.covey.master.command.Expect;
import dev.covey.master.command.access.CreateJoinString;
import dev.covey.master.command.access.DeleteJoinString;
import dev.covey.master.command.fleet.DecideJoin;
import dev.covey.model.JoinStringSpec.Admission;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST endpoints for join strings and for approving machines that wait to join. */
public final class JoinStringEndpoints {

    private static final String TAG = "join-strings";
    private static final String ALL = SELF + "/join-strings";
    private static final long HOUR = 3600;

    private final Desk desk;
    private final Lists lists;
    private final Invitations invitations;

    /** Creates the endpoints. */
    public JoinStringEndpoints(Desk desk, Lists lists, Invitations invitations) {
        this.desk = desk;
        this.lists = lists;
        this.invitations = invitations;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(
                                TAG, "Lists join strings, without secrets.", JoinStringView.class),
                        call -> lists.of(call, Kind.JOIN_STRING)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Creates a join string. It is shown only once.",
                                CreateJoinStringRequest.class,
                                JoinStringWithSecretView.class),
                        this::create),
                Endpoint.writes(
                        Method.DELETE,
                        ALL + "/{joinString}",
                        Access.ADMIN,
                        Doc.does(TAG, "Revokes a join string."),
                        call ->
                                desk.finish(
                                        call, new DeleteJoinString(call.variable("joinString")))),
                decides(":approve", "Approves a pending join request.", true),
                decides(":reject", "Rejects a pending join request.", false));
    }

    private Endpoint decides(String verb, String summary, boolean approved) {
        return Endpoint.writes(
                Method.POST,
                ALL + "/{joinString}" + verb,
                Access.ADMIN,
                Doc.takes(TAG, summary, DecideJoinRequest.class, JoinStringView.class),
                call -> {
                    var body = call.body(DecideJoinRequest.class);
                    String request = body.request();
                    return desk.change(
                            call, new DecideJoin(call.variable("joinString"), request, approved));
                });
    }

    private Response create(Call call) {
        var body = call.body(CreateJoinStringRequest.class);
        CreateJoinString create =
                new CreateJoinString(
                        Servers.roles(body.role()),
                        Duration.ofSeconds(body.ttlSeconds().map(Integer::longValue).orElse(HOUR)),
                        body.uses().orElse(1),
                        body.cidr().orElse(""),
                        body.approval().orElse(false) ? Admission.APPROVED : Admission.AT_ONCE);
        Done done = desk.done(call, create);
        if (done.secret().isEmpty()) {
            throw Expect.conflict(
                    "already_done",
                    "Expected a new request id, but this one already created a join string, and its"
                            + " secret is shown only once. Create another one.");
        }
        Resources resources = desk.reader().local();
        var string = resources.require(Type.JOIN_STRING, done.key().id());
        String text = invitations.text(resources, string.id(), string.spec(), done.secret().get());
        var view =
                new JoinStringWithSecretView(
                        JoinStringView.of(string, string.spec()),
                        text,
                        invitations.command(resources, text));
        return Desk.written(Response.json(201, view), call, done);
    }

    /** The request to create one join string. */
    record CreateJoinStringRequest(
            Optional<String> role,
            @IntRange(min = 60, max = 30 * 24 * 3600) Optional<Integer> ttlSeconds,
            @IntRange(min = 1, max = 1000) Optional<Integer> uses,
            Optional<String> cidr,
            Optional<Boolean> approval) {}

    /** The request to decide the join. */
    record DecideJoinRequest(String request) {}

    /** A new join string with its secret and install command. */
    record JoinStringWithSecretView(
            @JsonUnwrapped JoinStringView stored, String joinString, String command) {

        @Override
        public String toString() {
            return "JoinStringWithSecretView[redacted]";
        }
    }
}
