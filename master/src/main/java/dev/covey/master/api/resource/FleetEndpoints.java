package dev.covey.master.api.resource;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.MergePatch;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.ClusterView;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.fleet.ChangeCluster;
import dev.covey.master.command.fleet.UnlinkCluster;
import dev.covey.master.command.instances.ElasticForm;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** REST endpoints for creating, reading, updating and deleting linked and elastic clusters. */
public final class FleetEndpoints {

    private static final String TAG = "clusters";
    private static final String ALL = "/v1/clusters";
    private static final String ONE = ALL + "/{name}/{id}";

    private final Desk desk;
    private final Linking linking;
    private final Connecting connecting;
    private final ElasticClusters elastic;

    /** Creates the endpoints. */
    public FleetEndpoints(
            Desk desk, Linking linking, Connecting connecting, ElasticClusters elastic) {
        this.desk = desk;
        this.linking = linking;
        this.connecting = connecting;
        this.elastic = elastic;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Creates an elastic cluster (image), links an existing cluster"
                                        + " (link), or creates a cluster on a server over SSH"
                                        + " (server).",
                                Doc.Payload.of(CreateClusterRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        this::add),
                Endpoint.live(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a cluster.", ClusterView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Updates an elastic cluster, or the name and labels of a linked"
                                    + " one. Returns 202 and an operation if the change starts a"
                                    + " rollout.",
                                UpdateClusterRequest.class,
                                ClusterView.class),
                        this::change),
                Endpoint.asks(
                        ONE + ":simulate",
                        Access.VIEWER,
                        new Doc(
                                TAG,
                                "Simulates autoscaling of an elastic cluster under a given load,"
                                        + " optionally with different settings.",
                                Doc.Payload.of(ElasticClusters.SimulateScalingRequest.class),
                                200,
                                Doc.Payload.of(ElasticClusters.SimulationView.class)),
                        this::simulate),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(
                                TAG,
                                "Deletes an elastic cluster and its instances, or unlinks a linked"
                                    + " cluster. An unlinked cluster keeps running and stays listed"
                                    + " as archived, unless ?forget=true."),
                        this::delete));
    }

    private Response add(Call call) {
        ObjectNode body = call.request().json();
        if (body.has("image")) {
            return elastic.create(call);
        }

        return body.has("server") ? connecting.found(call) : linking.link(call);
    }

    private Response get(Call call) {
        String id = id(call);
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().require(Type.CLUSTER, id));
    }

    private boolean isElastic(Call call) {
        return desk.reader().local().require(Type.CLUSTER, id(call)).spec().elastic().isPresent();
    }

    private Response change(Call call) {
        if (isElastic(call)) {
            return elastic.change(call, id(call));
        }
        var body = call.body(UpdateLinkedClusterRequest.class);
        ChangeCluster change =
                new ChangeCluster(
                        id(call),
                        call.ifMatch(),
                        body.name(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new Labels(body.labels()));
        return desk.change(call, change);
    }

    private Response delete(Call call) {
        if (isElastic(call)) {
            return elastic.delete(call, desk.reader().local().require(Type.CLUSTER, id(call)));
        }
        boolean forget = call.request().target().flag("forget");
        if (call.request().target().flag("plan")) {
            return Response.json(plan(desk.reader().local().require(Type.CLUSTER, id(call)), forget));
        }
        return desk.finish(call, new UnlinkCluster(id(call), call.ifMatch(), forget));
    }

    private Response simulate(Call call) {
        if (!isElastic(call)) {
            throw Expect.conflict(
                    "not_elastic", "Expected an elastic cluster, but this cluster is not elastic.");
        }
        return elastic.simulate(call, desk.reader().local().require(Type.CLUSTER, id(call)));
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
        effects.add("Its nodes, users and console keep running unchanged.");
        if (!archived) {
            effects.add(
                    "This console discards its token and disconnects from it. Also delete the token"
                            + " on that cluster with 'covey token delete'.");
        }
        effects.add(
                forget
                        ? "It is removed from the cluster list."
                        : "It stays in the cluster list as archived.");
        return plan;
    }

    /** Returns the cluster id from the path. Paths under the {@code self} alias have none. */
    private static String id(Call call) {
        if (call.variable("name").equals("self")) {
            throw Refusals.noSuchPath();
        }
        return call.variable("id");
    }

    /** The request to update the linked cluster. */
    record UpdateLinkedClusterRequest(
            Optional<String> name, Map<String, Optional<String>> labels) {}

    /** Documents the three ways to add a cluster: with an image, a server or a link. */
    @MergePatch
    record CreateClusterRequest(
            @JsonUnwrapped ElasticClusters.ElasticIdentityRequest elastic,
            @JsonUnwrapped ElasticForm settings,
            @JsonUnwrapped Connecting.ConnectClusterRequest connect,
            @JsonUnwrapped Linking.LinkClusterRequest linked) {}

    /** Documents the fields that can change on any kind of cluster. */
    record UpdateClusterRequest(
            @JsonUnwrapped ElasticClusters.ElasticIdentityRequest elastic,
            @JsonUnwrapped ElasticForm settings,
            @JsonUnwrapped ClusterEndpoints.UpdateOwnClusterRequest own) {}
}
