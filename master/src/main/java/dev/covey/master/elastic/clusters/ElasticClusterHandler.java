package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.autoscaler.ScalingSimulation;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.openstack.CloudResourceValidator;
import dev.covey.master.elastic.openstack.StackEffectHandler;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the {@code /v1/clusters} requests that concern elastic clusters, and those for services and jobs. */
public final class ElasticClusterHandler {

    private static final String WORKERS = "workers";
    private static final String OPENSTACK = "openstack";

    /** Fields that name a resource that must exist in the cloud. */
    private static final List<String> CLOUD_RESOURCE_FIELDS = List.of("image", "flavor", "keypair", "backendNetwork");

    private static final int MAX_DEMANDS = 1_000;
    private static final int MAX_MINUTES = 7 * 24 * 60;
    private static final int MAX_WORK = 100_000_000;

    private final CommandExecutor executor;
    private final KindEndpoints kinds;
    private final StoreSealer seals;
    private final StackEffectHandler keeper;
    private final IdGenerator ids;

    /** Creates the handler. */
    public ElasticClusterHandler(
            CommandExecutor executor,
            KindEndpoints kinds,
            StoreSealer seals,
            StackEffectHandler keeper,
            IdGenerator ids) {
        this.executor = executor;
        this.kinds = kinds;
        this.seals = seals;
        this.keeper = keeper;
        this.ids = ids;
    }

    /** Creates a cluster from the body of a call, to which the caller may have added fields. */
    public ApiResponse create(ApiCall call, ObjectNode json) {
        var body = RequestBinder.readPart(json, ElasticIdentityRequest.class);
        FieldChecks.require(body.name().isPresent(), "name", "is required.");
        String name = body.name().orElseThrow();
        FieldChecks.name("name", name);
        requireAdminForVpn(call, Optional.empty());
        ObjectNode form = ClusterWrite.form(json);
        ObjectNode complete = json.deepCopy();
        Optional<Resource<CloudSpec, NoStatus>> cloud =
                cloud(body, json.path("cloud").asString(""));
        cloud.ifPresent(found -> {
            complete.put("cloud", found.id());
            check(found, form);
        });
        var write = new ClusterWrite(ids.id(), ids.id(), true, OptionalLong.empty(), complete);
        return executor.accept(call, command(call, write, cloud.isPresent()));
    }

    private Command command(ApiCall call, ClusterWrite write, boolean inCloud) {
        FieldChecks.require(
                write.identity().login().orElse("").isEmpty() || (!inCloud && ImageReference.isMeantBy(write.image())),
                "login",
                "needs an image that is a reference to a registry, such as registry.example.org/shop:8.");
        return !inCloud
                        && StartDeploy.isNeededFor(
                                write.image(), executor.reader().local())
                ? new StartDeploy(write, call.isDryRun(), seals)
                : kinds.requiringTargets(write.command(seals));
    }

    /** The instances of a cluster that serves a VPN route are nodes, so whoever shapes them is root on a node. */
    private static void requireAdminForVpn(ApiCall call, Optional<ElasticSpec> before) {
        JsonNode route = call.request().json().path("vpnRoute");
        boolean asks = !route.isMissingNode()
                && !route.isNull()
                && !(route.isString() && route.asString().isEmpty());
        if (asks || before.flatMap(ElasticSpec::vpn).isPresent()) {
            call.caller().actor().require(AccessRole.ADMIN);
        }
    }

    /** Returns the target cloud, or empty for workers. The name is optional if there is only one cloud. */
    private Optional<Resource<CloudSpec, NoStatus>> cloud(ElasticIdentityRequest body, String given) {
        Optional<String> name = Optional.of(given).filter(text -> !text.isEmpty());
        String provider = body.provider().orElse(name.isPresent() ? OPENSTACK : WORKERS);
        FieldChecks.that(
                provider.equals(OPENSTACK) || (provider.equals(WORKERS) && name.isEmpty()),
                "provider",
                name.isPresent() ? OPENSTACK + " for a cloud" : WORKERS + " or " + OPENSTACK,
                provider);
        if (provider.equals(WORKERS)) {
            return Optional.empty();
        }
        Resources resources = executor.reader().local();
        List<Resource<CloudSpec, NoStatus>> all = resources.list(ElasticKinds.CLOUD);
        FieldChecks.require(
                name.isPresent() || all.size() == 1,
                "cloud",
                "is required unless there is exactly one. There are " + all.size() + ".");
        return Optional.of(name.map(n -> resources.find(ElasticKinds.CLOUD, n)).orElseGet(all::getFirst));
    }

    /** Checks that the named cloud resources exist; Heat would take minutes to report it. */
    private void check(Resource<CloudSpec, NoStatus> cloud, ObjectNode form) {
        CloudResourceValidator validator = new CloudResourceValidator(keeper.inventory(cloud));
        for (String field : CLOUD_RESOURCE_FIELDS) {
            validator.check(field, form.path(field).asString(""));
        }
    }

    public ApiResponse change(ApiCall call, String cluster) {
        ObjectNode json = call.request().json();
        var body = RequestBinder.readPart(json, ElasticIdentityRequest.class);
        ObjectNode form = ClusterWrite.form(json, RolloutOverride.FIELD);
        Resources resources = executor.reader().local();
        Optional<ElasticSpec> before =
                ElasticSpec.of(resources.require(CoreKinds.CLUSTER, cluster).spec());
        requireAdminForVpn(call, before);
        String provider = before.filter(spec -> spec.shape().inCloud()).isPresent() ? OPENSTACK : WORKERS;
        FieldChecks.require(
                body.provider().orElse(provider).equals(provider),
                "provider",
                "cannot be changed. Create another cluster instead.");
        before.filter(spec -> spec.shape().inCloud())
                .filter(_ -> CLOUD_RESOURCE_FIELDS.stream().anyMatch(form::has))
                .map(elastic -> elastic.member().setting().cloud())
                .ifPresent(cloud -> check(resources.require(ElasticKinds.CLOUD, cloud), form));
        var write = new ClusterWrite(cluster, ids.id(), false, call.ifMatch(), json);
        return update(call, command(call, write, provider.equals(OPENSTACK)));
    }

    /** Rolls out an earlier version of the cluster with this id. */
    public ApiResponse rollBack(ApiCall call, String cluster) {
        Optional<Integer> version = call.body(RollbackRequest.class).version();
        return update(
                call,
                kinds.requiringTargets(new RollBackElasticCluster(cluster, call.ifMatch(), ids.id(), version, seals)));
    }

    /** Runs a command once in a new container of the cluster with this id. */
    public ApiResponse run(ApiCall call, String cluster) {
        var body = call.body(StartRunRequest.class);
        return executor.create(
                call,
                new StartRun(
                        cluster, body.command().orElse(List.of()), body.input().orElse(false)));
    }

    private ApiResponse update(ApiCall call, Command command) {
        CommandResult result = executor.execute(call, command);
        boolean started =
                result.subject().filter(s -> s.kind() == CoreKinds.OPERATION).isPresent();
        return executor.respond(started ? 202 : 200, call, result);
    }

    public ApiResponse delete(ApiCall call, Resource<ClusterSpec, ClusterStatus> cluster) {
        requireAdminForVpn(call, ElasticSpec.of(cluster.spec()));
        return call.isDryRun()
                ? ApiResponse.json(plan(cluster))
                : executor.finish(call, new DeleteElasticCluster(cluster.id(), call.ifMatch()));
    }

    /** Simulates the autoscaler under a load that the caller supplies. */
    public ApiResponse simulate(ApiCall call, Resource<ClusterSpec, ClusterStatus> cluster) {
        ObjectNode json = call.request().json();
        var body = RequestBinder.readPart(json, SimulatedLoadRequest.class);
        List<ScalingSimulation.Demand> load = body.load().stream()
                .map(ElasticClusterHandler::demand)
                .sorted(Comparator.comparing(ScalingSimulation.Demand::from))
                .toList();
        FieldChecks.require(!load.isEmpty(), "load", "must have at least one entry.");
        FieldChecks.maxCount("load", load.size(), MAX_DEMANDS);
        long minutes = body.minutes().orElse(60);
        ScalingPolicy policy = ElasticSettings.of(ElasticSpec.of(cluster.spec()).orElseThrow())
                .patched(
                        ClusterWrite.form(json, "load", "minutes"),
                        executor.reader().local())
                .scale();
        var changes = new ScalingSimulation(policy)
                .play(policy.minSize(), load, Duration.ofMinutes(minutes)).stream()
                        .map(each -> new SizeChange(each.at().toSeconds(), each.size(), each.why()))
                        .toList();
        return ApiResponse.json(new SimulationView(policy.minSize(), changes));
    }

    private static ScalingSimulation.Demand demand(LoadStepRequest json) {
        ScalingSimulation.Demand demand = new ScalingSimulation.Demand(
                Duration.ofMinutes(json.minute().orElse(0)), json.work().orElse(0.0));
        FieldChecks.that(
                demand.work() >= 0 && demand.work() <= MAX_WORK,
                "load.work",
                "a number from 0 to " + MAX_WORK,
                demand.work());
        return demand;
    }

    private PlanView plan(Resource<ClusterSpec, ClusterStatus> cluster) {
        List<Resource<?, ?>> removes = new ArrayList<>();
        removes.add(cluster);
        executor.reader().local().list(GuestKinds.INSTANCE).stream()
                .filter(i -> owner(i.spec()).equals(Optional.of(cluster.id())))
                .forEach(removes::add);
        removes.addAll(new SiteDirectory(executor.reader().local()).domainsOf(cluster.id()));
        ElasticSpec elastic = ElasticSpec.of(cluster.spec()).orElseThrow();
        String listenerSummary = switch (elastic.shape()) {
            case WorkloadShape.Application application ->
                application.hasWorkerBalancers()
                        ? "Port %d and its domains no longer lead to it on the workers that load-balance it."
                                .formatted(elastic.listener().port())
                        : "It can be restored from the trash for seven days.";
            case WorkloadShape.VpnWorkers workers
            when !workers.inCloud() -> "Users are served by the other workers of its route.";
            case WorkloadShape.CloudServers _, WorkloadShape.VpnWorkers _ ->
                "Its cloud stack is deleted, including its address and DNS name.";
        };
        return PlanView.deletion(
                removes,
                List.of(
                        elastic.shape().hasWorkerBalancers()
                                ? "Its instances finish their requests, then they are stopped and their disks are deleted."
                                : "Its instances are stopped and their disks are deleted.",
                        listenerSummary));
    }

    private static Optional<String> owner(InstanceSpec instance) {
        return instance.owner().map(InstanceSpec.Owner::cluster);
    }

    /**
     * The load step in a request.
     *
     * @param minute When this load begins; default: 0.
     * @param work Requests a second or connections in total; for CPU, the number of fully busy instances.
     */
    record LoadStepRequest(
            @IntRange(min = 0, max = MAX_MINUTES) Optional<Integer> minute, Optional<Double> work) {}

    /**
     * The request fields that are not {@link ElasticSettings}.
     *
     * @param name The cluster's name.
     * @param labels Labels to set; null removes one.
     * @param provider workers or openstack. Default: openstack if a cloud is named.
     * @param login The secret with the user name and password for the image's registry; empty for anonymous access.
     *     Default: the login of the present image, if that is from the same registry.
     */
    public record ElasticIdentityRequest(
            Optional<String> name,
            Map<String, Optional<String>> labels,
            Optional<String> provider,
            Optional<String> login) {}

    /**
     * The request to roll back.
     *
     * @param version A kept version. Default: the last healthy one before the current version.
     */
    record RollbackRequest(Optional<Integer> version) {}

    /**
     * The request to run a command.
     *
     * @param command The program and its arguments. Default: a job's own command.
     * @param input Whether its standard input stays open until a connection to it has ended.
     */
    record StartRunRequest(Optional<List<String>> command, Optional<Boolean> input) {}

    /**
     * The simulated load in a request.
     *
     * @param load The total load over time, in steps.
     * @param minutes Length of the simulation; default: 60.
     */
    record SimulatedLoadRequest(
            List<LoadStepRequest> load,
            @IntRange(min = 1, max = MAX_MINUTES) Optional<Integer> minutes) {}

    /** The load to simulate, and the settings to try. */
    public record SimulateScalingRequest(
            @FlattenedFields SimulatedLoadRequest load,
            @FlattenedFields ElasticSettings settings) {}

    /**
     * The initial size and the changes in a simulation.
     *
     * @param size Initial number of instances.
     */
    public record SimulationView(int size, List<SizeChange> changes) {}

    /** One scaling decision. */
    record SizeChange(long seconds, int size, String why) {}
}
