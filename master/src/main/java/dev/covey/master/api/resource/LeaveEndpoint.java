package dev.covey.master.api.resource;

import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Actor;
import dev.covey.master.command.Done;
import dev.covey.master.command.fleet.DeleteNode;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.AccessRole;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Serves {@code POST /v1/leave}, with which a node removes itself. The node must call the active
 * master directly, because it authenticates by client certificate, which forwarding would replace.
 */
public final class LeaveEndpoint {

    private final Desk desk;
    private final Transfer transfer;

    /** Creates the endpoints. */
    public LeaveEndpoint(Desk desk, Transfer transfer) {
        this.desk = desk;
        this.transfer = transfer;
    }

    /** Returns the endpoint. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        "/v1/leave",
                        Access.PUBLIC,
                        Doc.does(
                                "join",
                                "Removes the calling node, identified by its client certificate."),
                        this::leave));
    }

    private Response leave(Call call) {
        if (Forwarded.is(call.request())) {
            throw new ProblemException(
                    new Problem.Unavailable(
                            "Expected this master to be active, but another one is. Send the"
                                    + " request to the active master.",
                            Duration.ofSeconds(1)));
        }
        Resource<NodeSpec, NodeStatus> node =
                Forwarded.node(call.request(), desk.reader().local())
                        .orElseThrow(LeaveEndpoint::stranger);
        transfer.mayGo(node.id(), call.request().target().flag("force"));
        Actor actor = new Actor("node:" + node.name(), AccessRole.ADMIN);
        Done done = desk.done(call, actor, new DeleteNode(node.id(), OptionalLong.empty()));
        return Desk.written(Response.empty(), call, done);
    }

    private static ProblemException stranger() {
        return new ProblemException(
                new Problem.Forbidden(
                        "not_a_member",
                        "Expected the certificate of a node of this cluster, but there is none. If"
                                + " the node was removed already, 'covey uninstall' is enough."));
    }
}
