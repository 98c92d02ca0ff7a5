package dev.covey.master.api.resource;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.fleet.ChangeCluster;
import dev.covey.master.command.fleet.UnlinkCluster;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Clusters that live on other servers: shown here, passed on to, and let go of. */
public final class FleetEndpoints {

    private static final String TAG = "clusters";
    private static final String ALL = "/v1/clusters";
    private static final String ONE = ALL + "/{name}/{id}";

    private final Desk desk;
    private final Linking linking;
    private final Connecting connecting;
    private final ElasticClusters elastic;

    /** Clusters beside this one. */
    public FleetEndpoints(
            Desk desk, Linking linking, Connecting connecting, ElasticClusters elastic) {
        this.desk = desk;
        this.linking = linking;
        this.connecting = connecting;
        this.elastic = elastic;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Makes an elastic cluster (image), or shows one here that lives on"
                                        + " other servers: one that is there (link), or a new one"
                                        + " (server).",
                                "NewCluster",
                                202,
                                "Operation"),
                        this::add),
                Endpoint.live(
                        ONE, Access.VIEWER, Doc.reads(TAG, "One cluster.", "Cluster"), this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Changes an elastic cluster, or how a linked one is shown. 202 and"
                                        + " an operation when instances are to be made of something"
                                        + " else.",
                                "ClusterInput",
                                "Cluster"),
                        this::change),
                Endpoint.asks(
                        ONE + ":simulate",
                        Access.VIEWER,
                        new Doc(
                                TAG,
                                "How many instances an elastic cluster would have with a load that"
                                        + " you make up, and other settings if you say some.",
                                "NewSimulation",
                                200,
                                "Simulation"),
                        this::simulate),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(
                                TAG,
                                "Deletes an elastic cluster with its instances; or lets go of a"
                                    + " linked one, which goes on: its card stays, archived. With"
                                    + " ?forget=true the card goes, too."),
                        this::delete));
    }

    private Response add(Call call) {
        ObjectNode body = call.request().json();
        if (body.has("image")) {
            return elastic.create(call);
        }
        Fields fields = new Fields(body);
        return body.has("server") ? connecting.found(call, fields) : linking.link(call, fields);
    }

    private Response get(Call call) {
        String id = id(call);
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().need(Type.CLUSTER, id));
    }

    private boolean isElastic(Call call) {
        return desk.reader().local().need(Type.CLUSTER, id(call)).spec().elastic().isPresent();
    }

    private Response change(Call call) {
        if (isElastic(call)) {
            return elastic.change(call, id(call));
        }
        Fields fields = new Fields(call.request().json());
        ChangeCluster change =
                new ChangeCluster(
                        id(call),
                        call.ifMatch(),
                        fields.optionalText("name"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new Labels(fields.changes("labels")));
        fields.end();
        return desk.change(call, change);
    }

    private Response delete(Call call) {
        if (isElastic(call)) {
            return elastic.delete(call, desk.reader().local().need(Type.CLUSTER, id(call)));
        }
        boolean forget = call.request().target().flag("forget");
        if (call.request().target().flag("plan")) {
            return Response.json(plan(desk.reader().local().need(Type.CLUSTER, id(call)), forget));
        }
        return desk.finish(call, new UnlinkCluster(id(call), call.ifMatch(), forget));
    }

    private Response simulate(Call call) {
        if (!isElastic(call)) {
            throw Expect.conflict(
                    "not_elastic", "Expected an elastic cluster, but this one does not grow.");
        }
        return elastic.simulate(call, desk.reader().local().need(Type.CLUSTER, id(call)));
    }

    private static ObjectNode plan(Resource<ClusterSpec, ClusterStatus> cluster, boolean forget) {
        boolean archived = UnlinkCluster.linked(cluster).archived();
        ObjectNode plan = Json.object();
        ArrayNode removes = plan.putArray("removes");
        if (forget) {
            removes.addObject()
                    .put("kind", cluster.kind().word())
                    .put("id", cluster.id())
                    .put("name", cluster.name());
        }
        ArrayNode effects = plan.putArray("effects");
        effects.add(
                "Its nodes go on, with their users and their own console; nothing is changed"
                        + " there.");
        if (!archived) {
            effects.add(
                    "This console forgets its token and shows it no longer. Delete the token there,"
                            + " too, with 'covey token delete'.");
        }
        effects.add(forget ? "Its card goes." : "Its card stays, archived.");
        return plan;
    }

    /** What is below the alias of this cluster has no id. */
    private static String id(Call call) {
        if (call.variable("name").equals("self")) {
            throw Refusals.noSuchPath();
        }
        return call.variable("id");
    }
}
