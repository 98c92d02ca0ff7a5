package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.NodeView;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.fleet.ChangeNode;
import dev.covey.master.command.fleet.DeleteNode;
import dev.covey.master.command.fleet.NodeInput;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.NodeRole;
import dev.covey.model.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** REST endpoints for nodes, the machines of the cluster. */
public final class NodeEndpoints {

    private static final String TAG = "nodes";
    private static final String ALL = SELF + "/nodes";
    private static final String ONE = ALL + "/{node}";

    private final Desk desk;
    private final Lists lists;
    private final Connecting connecting;
    private final Transfer transfer;

    /** Creates the endpoints. */
    public NodeEndpoints(Desk desk, Lists lists, Connecting connecting, Transfer transfer) {
        this.desk = desk;
        this.lists = lists;
        this.connecting = connecting;
        this.transfer = transfer;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists nodes, by name.", NodeView.class),
                        call -> lists.of(call, Kind.NODE)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Adds a server to the cluster over SSH.",
                                Doc.Payload.of(Connecting.ConnectNodeRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        connecting::connect),
                Endpoint.live(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a node.", NodeView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(TAG, "Updates a node.", UpdateNodeRequest.class, NodeView.class),
                        this::change),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Permanently removes a node and its inbounds."),
                        this::delete),
                verb(
                        ":drain",
                        "Drains a node: it gets no new users, and its movable instances are"
                                + " rescheduled.",
                        NodeSpec.Availability.DRAINED),
                verb(
                        ":maintenance",
                        "Puts a node into maintenance.",
                        NodeSpec.Availability.MAINTENANCE),
                verb(
                        ":resume",
                        "Returns a node to service after draining or maintenance.",
                        NodeSpec.Availability.ACTIVE),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":makeMaster",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Makes a standby the active master (200, Node). For a worker,"
                                    + " starts a swap that waits for its confirmation code (202,"
                                    + " Operation).",
                                NodeView.class),
                        transfer::makeMaster));
    }

    private Endpoint verb(String verb, String summary, NodeSpec.Availability availability) {
        return Endpoint.writes(
                Method.POST,
                ONE + verb,
                Access.ADMIN,
                Doc.reads(TAG, summary, NodeView.class),
                call ->
                        desk.change(
                                call,
                                new ChangeNode(
                                        call.variable("node"),
                                        call.ifMatch(),
                                        NodeInput.of(availability))));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.NODE, call.variable("node")));
    }

    private Response change(Call call) {
        var body = call.body(UpdateNodeRequest.class);
        NodeInput input =
                new NodeInput(
                        body.name(),
                        body.zone(),
                        body.links().map(Servers::links),
                        body.publicAddress(),
                        body.coefficientMilli(),
                        body.availability(),
                        body.standInSeconds(),
                        new Labels(body.labels()));
        Optional<String> role = body.role();
        role.ifPresent(words -> keepsRole(call, words));
        return desk.change(call, new ChangeNode(call.variable("node"), call.ifMatch(), input));
    }

    /** Rejects role changes, which go through {@link MasterChanges}. */
    private void keepsRole(Call call, String words) {
        Resource<NodeSpec, NodeStatus> node =
                desk.reader().local().find(Type.NODE, call.variable("node"));
        Set<NodeRole> roles = Servers.roles(Optional.of(words));
        if (!roles.equals(node.spec().roles())) {
            String name = node.name();
            throw Expect.conflict(
                    "role_fixed",
                    "Expected node '%s' to keep its role, %s, but the request changes it to %s."
                                    .formatted(
                                            name,
                                            Servers.words(node.spec().roles()),
                                            Servers.words(roles))
                            + way(name, node.spec().roles(), roles));
        }
    }

    private static String way(String name, Set<NodeRole> from, Set<NodeRole> to) {
        if (to.equals(Set.of(NodeRole.MASTER, NodeRole.WORKER)) && !from.contains(NodeRole.WITNESS)) {
            return " Use 'covey master add %s'.".formatted(name);
        }
        if (to.equals(Set.of(NodeRole.WORKER)) && from.contains(NodeRole.MASTER)) {
            return " Use 'covey master remove %s'.".formatted(name);
        }
        return " Remove it with 'covey node remove %s', then let its machine join".formatted(name)
                + " again with a join string from 'covey join-info --role %s'."
                        .formatted(Servers.words(to));
    }

    private Response delete(Call call) {
        String node = call.variable("node");
        if (call.request().target().flag("plan")) {
            Reading reading = desk.reading(call);
            return reading.mark(
                    Response.json(
                            new Plans(reading.resources(), desk.live())
                                    .node(reading.resources().find(Type.NODE, node))));
        }
        transfer.mayGo(node, call.request().target().flag("force"));
        return desk.finish(call, new DeleteNode(node, call.ifMatch()));
    }

    /**
     * The request to update the node.
     *
     * @param standInSeconds 10 or more: how long another master must be lost before this worker
     *     takes its place. 0: never.
     */
    record UpdateNodeRequest(
            Optional<String> name,
            Optional<String> zone,
            Optional<List<Servers.NodeLinkRequest>> links,
            Optional<String> publicAddress,
            @IntRange(min = 0, max = 1_000_000) Optional<Integer> coefficientMilli,
            Optional<NodeSpec.Availability> availability,
            @IntRange(min = 0, max = NodeSpec.MAX_STAND_IN) Optional<Integer> standInSeconds,
            Map<String, Optional<String>> labels,
            Optional<String> role) {}
}
