package dev.covey.master.cluster.settings;

import dev.covey.master.cluster.exposure.ExposureChange;
import dev.covey.master.cluster.fleet.ClusterLinkHandler;
import dev.covey.master.cluster.fleet.UnlinkCluster;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.LinkedClusterForwarder;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.MergePatch;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** REST endpoints for creating, updating and deleting linked clusters. A product may extend them to other variants. */
public final class FleetEndpoints {

    private static final String TAG = "clusters";

    /** The path of the collection. */
    public static final String ALL = "/v1/clusters";

    /** The path of one cluster. */
    public static final String ONE = ALL + "/{name}/{id}";

    private static final QueryParameter UNLINK =
            QueryParameter.flag("unlink", "Leaves a linked cluster running, and archives it here.");
    private static final QueryParameter FORGET =
            QueryParameter.flag("forget", "Leaves a linked cluster running, and removes its entry here.");
    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Lets a linked cluster delete itself despite unreachable nodes and clouds.");

    private final CommandExecutor executor;
    private final ClusterLinkHandler handler;
    private final LinkedClusterForwarder forwarder;
    private final SshConnectHandler connectHandler;

    /** Creates the endpoints. */
    public FleetEndpoints(
            CommandExecutor executor,
            ClusterLinkHandler handler,
            LinkedClusterForwarder forwarder,
            SshConnectHandler connectHandler) {
        this.executor = executor;
        this.handler = handler;
        this.forwarder = forwarder;
        this.connectHandler = connectHandler;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Links an existing cluster (link), or creates a cluster on a server over SSH (server).",
                                EndpointDoc.Payload.of(AddClusterRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::add),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.OPERATOR,
                        EndpointDoc.takes(
                                        TAG,
                                        "Updates the name and labels of a linked cluster.",
                                        UpdateLinkedClusterRequest.class,
                                        ClusterView.class)
                                .conditional(),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":password",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                // With the password, a token could get past its scope.
                                "admins",
                                "Returns the first password of a cluster that was created over SSH, once.",
                                ClusterLinkHandler.InitialPasswordView.class),
                        call -> handler.showPassword(call, id(call))),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.OPERATOR,
                        EndpointDoc.noContent(TAG, "Asks a linked cluster to delete itself (202 and its operation).")
                                .with(UNLINK, FORGET, FORCE)
                                .conditional()
                                .orOperation(),
                        this::delete));
    }

    private ApiResponse add(ApiCall call) {
        ObjectNode body = call.request().json();

        call.caller().actor().require(AccessRole.ADMIN);
        return body.has("server") ? connectHandler.bootstrapCluster(call) : handler.link(call);
    }

    private ApiResponse change(ApiCall call) {

        call.caller().actor().require(AccessRole.ADMIN);
        var body = call.body(UpdateLinkedClusterRequest.class);
        ChangeCluster change = new ChangeCluster(
                id(call),
                call.ifMatch(),
                body.name(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                LabelPatch.ofUpdate(call.request().json(), body.labels()),
                ExposureChange.NONE,
                UnaryOperator.identity(),
                UnaryOperator.identity(),
                UnaryOperator.identity());
        return executor.change(call, change);
    }

    private ApiResponse delete(ApiCall call) {

        call.caller().actor().require(AccessRole.ADMIN);
        boolean forget = FORGET.isSet(call);
        if (!forget && !UNLINK.isSet(call)) {
            return forwarder.forward(call, executor.reader().local().require(CoreKinds.CLUSTER, id(call)));
        }
        if (call.isDryRun()) {
            return ApiResponse.json(plan(executor.reader().local().require(CoreKinds.CLUSTER, id(call)), forget));
        }
        return executor.finish(call, new UnlinkCluster(id(call), call.ifMatch(), forget));
    }

    private static PlanView plan(Resource<ClusterSpec, ClusterStatus> cluster, boolean forget) {
        boolean archived = UnlinkCluster.linked(cluster).archived();
        List<String> effects = new ArrayList<>();
        effects.add(UnlinkCluster.linked(cluster)
                .tombstone()
                .map(ClusterTombstone::notice)
                .orElse("Its nodes, users and console keep running unchanged."));
        if (!archived) {
            effects.add("This console discards its token and disconnects from it. Also delete the token"
                    + " on that cluster with 'covey token delete'.");
        }
        effects.add(forget ? "It is removed from the cluster list." : "It stays in the cluster list as archived.");
        return PlanView.deletion(forget ? List.of(cluster) : List.of(), effects);
    }

    /** Returns the id of the cluster in the path of a call. */
    public static String id(ApiCall call) {
        refuseAlias(call);
        return call.variable("id");
    }

    /** Refuses an unknown path under the {@code self} alias, which looks like a name and an id. */
    static void refuseAlias(ApiCall call) {
        if ("self".equals(call.variables().get("name"))) {
            throw HttpErrors.noSuchPath();
        }
    }

    /** The request to update the linked cluster. */
    record UpdateLinkedClusterRequest(Optional<String> name, Map<String, Optional<String>> labels) {}

    /** Documents the two ways to add a cluster: create one on a server, or link an existing cluster. */
    @MergePatch
    record AddClusterRequest(
            @FlattenedFields SshConnectHandler.ConnectClusterRequest connect,
            @FlattenedFields ClusterLinkHandler.LinkClusterRequest linked) {}
}
