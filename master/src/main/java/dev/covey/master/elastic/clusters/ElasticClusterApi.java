package dev.covey.master.elastic.clusters;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.fleet.ClusterLinkHandler;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.settings.ClusterEndpoints;
import dev.covey.master.cluster.settings.ClusterView;
import dev.covey.master.cluster.settings.FleetEndpoints;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.InstanceView;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.http.MergePatch;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Extends the core's endpoints for clusters, so that they also serve elastic ones. Thread-safe. */
public record ElasticClusterApi(CommandExecutor executor, ElasticClusterHandler handler) {
    private static final String TAG = "clusters";

    /** Adds elastic clusters to an API that has the core's endpoints. */
    public void addTo(ApiBuilder api) {
        api.views().add(ElasticKinds.ELASTIC_CLUSTER, ElasticClusterApi::view);
        addReferences(api.kinds().declaration(CoreKinds.CLUSTER));
        api.extend(
                RequestMethod.POST,
                FleetEndpoints.ALL,
                _ -> new EndpointDoc(
                        TAG,
                        "Creates an elastic cluster (image), links an existing cluster (link), or creates a cluster on a server over SSH (server).",
                        EndpointDoc.Payload.of(CreateClusterRequest.class),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                call -> call.request().json().has("image")
                        ? Optional.of(handler.create(call, call.request().json()))
                        : Optional.empty());
        api.extend(
                RequestMethod.PATCH,
                FleetEndpoints.ONE,
                _ -> EndpointDoc.takes(
                                TAG,
                                "Updates an elastic cluster, or the name and labels of a linked one. Returns 202 and an operation if the change starts a rollout or a pull.",
                                UpdateClusterRequest.class,
                                ClusterView.class)
                        .conditional()
                        .orOperation(),
                call -> elastic(call).map(cluster -> handler.change(call, cluster.id())));
        api.extend(
                RequestMethod.DELETE,
                FleetEndpoints.ONE,
                core -> EndpointDoc.noContent(
                                TAG,
                                "Deletes an elastic cluster, or asks a linked cluster to delete itself (202 and its operation).")
                        .with(core.parameters().toArray(QueryParameter[]::new))
                        .conditional()
                        .orOperation(),
                call -> elastic(call).map(cluster -> handler.delete(call, cluster)));
        api.add(ApiEndpoint.queries(
                FleetEndpoints.ONE + ":simulate",
                AccessLevel.VIEWER,
                new EndpointDoc(
                        TAG,
                        "Simulates autoscaling of an elastic cluster under a given load, optionally with different settings.",
                        EndpointDoc.Payload.of(ElasticClusterHandler.SimulateScalingRequest.class),
                        200,
                        EndpointDoc.Payload.of(ElasticClusterHandler.SimulationView.class)),
                call -> handler.simulate(call, requireElastic(call))));
        api.add(ApiEndpoint.writes(
                RequestMethod.POST,
                FleetEndpoints.ONE + ":rollback",
                AccessLevel.OPERATOR,
                EndpointDoc.takes(
                                TAG,
                                "Rolls out an earlier version of an elastic cluster again. Returns 202 and an operation unless nothing changes.",
                                ElasticClusterHandler.RollbackRequest.class,
                                ClusterView.class)
                        .conditional()
                        .orOperation(),
                call -> handler.rollBack(call, requireElastic(call).id())));
        api.add(runEndpoint());
    }

    private ApiEndpoint runEndpoint() {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                FleetEndpoints.ONE + ":run",
                AccessLevel.OPERATOR,
                new EndpointDoc(
                        TAG,
                        "Runs a command once in a new container of an elastic cluster. The cluster's runs show the outcome.",
                        EndpointDoc.Payload.of(ElasticClusterHandler.StartRunRequest.class),
                        201,
                        EndpointDoc.Payload.of(InstanceView.class)),
                call -> handler.run(call, requireElastic(call).id()));
    }

    private Resource<ClusterSpec, ClusterStatus> requireElastic(ApiCall call) {
        return elastic(call)
                .orElseThrow(() -> CommandPreconditions.conflict("not_elastic", "This cluster is not elastic."));
    }

    private Optional<Resource<ClusterSpec, ClusterStatus>> elastic(ApiCall call) {
        return Optional.of(executor.reader().local().require(CoreKinds.CLUSTER, FleetEndpoints.id(call)))
                .filter(cluster -> cluster.spec() instanceof ElasticClusterSpec);
    }

    private static ClusterView view(Resource<?, ?> resource, ElasticClusterSpec spec, ViewContext context) {
        ElasticState state = ElasticState.of(context.resources().view(), resource.id())
                .orElseGet(() -> ElasticState.first(spec.definition().initialSize()));
        return ClusterView.ofWorkload(
                resource,
                spec,
                context,
                StoredCondition.applyTo(state.status(), context.resources(), resource.key()),
                state.healthy(),
                ElasticView.of(resource.id(), spec.definition(), state, context));
    }

    private static void addReferences(ResourceKind<ClusterSpec, ClusterStatus> kind) {
        kind.refersTo(
                        VpnKinds.ROUTE,
                        spec -> ElasticSpec.of(spec)
                                .flatMap(ElasticSpec::vpn)
                                .map(ElasticSpec.Vpn::route)
                                .orElse(""))
                .refersTo(
                        GuestKinds.IMAGE,
                        spec -> ElasticSpec.of(spec)
                                .filter(elastic -> !elastic.shape().inCloud())
                                .flatMap(ElasticSpec::bastion)
                                .map(ElasticSpec.Bastion::image)
                                .orElse(""));
        InstanceKind.references((target, id) -> kind.refersToAll(
                target,
                (cluster, resources) -> templates(cluster, resources)
                        .map(id)
                        .filter(each -> !each.isEmpty())
                        .toList()));
        kind.refersToAll(
                GuestKinds.IMAGE,
                (cluster, resources) -> templates(cluster, resources)
                        .flatMap(template -> template.onWorker().stream())
                        .flatMap(WorkerInstanceSpec::images)
                        .toList());
        kind.refersToAll(
                GuestKinds.SECRET,
                (cluster, resources) -> templates(cluster, resources)
                        .flatMap(template -> SecretBindings.ids(template).stream())
                        .toList());
    }

    /** Returns a cluster's template, and those that a rollback may still need. */
    private static Stream<InstanceSpec> templates(Resource<ClusterSpec, ClusterStatus> cluster, Resources resources) {
        return Stream.concat(
                ElasticSpec.of(cluster.spec()).map(ElasticSpec::member).stream(),
                ElasticState.of(resources.view(), cluster.id()).stream().flatMap(ElasticState::keptTemplates));
    }

    /** Documents the three ways to add a cluster: with an image, a server or a link. */
    @MergePatch
    record CreateClusterRequest(
            @FlattenedFields ElasticClusterHandler.ElasticIdentityRequest elastic,
            @FlattenedFields ElasticSettings settings,
            @FlattenedFields SshConnectHandler.ConnectClusterRequest connect,
            @FlattenedFields ClusterLinkHandler.LinkClusterRequest linked) {}

    /**
     * Documents the fields that can change on any kind of cluster.
     *
     * @param rolloutOverride Changes to rollout that hold only for the roll-out of this version of an elastic cluster.
     */
    record UpdateClusterRequest(
            @FlattenedFields ElasticClusterHandler.ElasticIdentityRequest elastic,
            @FlattenedFields ElasticSettings settings,
            Optional<RolloutPolicy> rolloutOverride,
            @FlattenedFields ClusterEndpoints.UpdateOwnClusterRequest own) {}
}
