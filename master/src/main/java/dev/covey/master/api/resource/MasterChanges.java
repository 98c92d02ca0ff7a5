package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.NodeView;
import dev.covey.master.command.fleet.AddMaster;
import dev.covey.master.command.fleet.RemoveMaster;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.quorum.QuorumMembership;
import java.util.List;

/** REST endpoints that promote workers to masters and demote masters to workers. */
public final class MasterChanges {

    private static final String TAG = "masters";
    private static final String ALL = SELF + "/masters";

    private final Desk desk;
    private final QuorumMembership quorum;

    /** Creates the endpoints. */
    public MasterChanges(Desk desk, QuorumMembership quorum) {
        this.desk = desk;
        this.quorum = quorum;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Promotes a node to master.",
                                AddMasterRequest.class,
                                NodeView.class),
                        this::add),
                Endpoint.writes(
                        Method.DELETE,
                        ALL + "/{node}",
                        Access.ADMIN,
                        Doc.does(TAG, "Demotes a master to worker."),
                        this::remove));
    }

    private Response add(Call call) {
        var body = call.body(AddMasterRequest.class);
        String node = body.node();
        return desk.change(call, new AddMaster(node, ""));
    }

    private Response remove(Call call) {
        Reading reading = desk.reading(call);
        Resource<NodeSpec, NodeStatus> node =
                reading.resources().find(Type.NODE, call.variable("node"));
        RemoveMaster.mustBeNoWitness(node);
        if (call.request().target().flag("plan")) {
            Plans plans = new Plans(reading.resources(), desk.live());
            return reading.mark(Response.json(plans.master(node)));
        }
        new Departure(quorum.view(), reading.resources())
                .check(node, call.request().target().flag("force"));
        return desk.finish(call, new RemoveMaster(node.id(), ""));
    }

    /** The request to add the master. */
    record AddMasterRequest(String node) {}
}
