package dev.covey.master.instances;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.ContainerPrivileges;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.PublishedPort;
import dev.covey.model.Type;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for listing instances and managing standalone ones. */
public final class InstanceEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/instances";
    private static final String ONE = ALL + "/{instance}";

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final StoreSealer seals;

    /** Creates the endpoints. */
    public InstanceEndpoints(CommandExecutor executor, ListHandler lists, StoreSealer seals) {
        this.executor = executor;
        this.lists = lists;
        this.seals = seals;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(TAG, "Lists instances, by name.", InstanceView.class),
                        call -> lists.of(call, Kind.INSTANCE)),
                ApiEndpoint.reads(
                        SELF + "/instance-failures",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(
                                TAG,
                                "Lists instances that failed within a day, newest first.",
                                InstanceFailure.class),
                        this::failures),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TAG,
                                "Creates an instance.",
                                CreateInstanceRequest.class,
                                InstanceView.class),
                        this::create),
                ApiEndpoint.reads(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns an instance.", InstanceView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Starts, stops or renames an instance.",
                                UpdateInstanceRequest.class,
                                InstanceView.class),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes an instance and its disk."),
                        call ->
                                executor.finish(
                                        call,
                                        new DeleteInstance(
                                                call.variable("instance"), call.ifMatch()))));
    }

    private ApiResponse failures(ApiCall call) {
        StoreView view = executor.reading(call).resources().view();
        return ApiResponse.json(new ResourceList<>(InstanceFailure.list(view), view.revision()));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(
                result, result.resources().find(Type.INSTANCE, call.variable("instance")));
    }

    private ApiResponse create(ApiCall call) {
        var body = call.body(CreateInstanceRequest.class);
        CreateInstance create =
                new CreateInstance(
                        body.name(),
                        body.image(),
                        body.flavor(),
                        body.running().orElse(true),
                        body.command().orElse(List.of()),
                        body.environment(),
                        body.ports().orElse(List.of()).stream()
                                .map(InstanceEndpoints::port)
                                .toList(),
                        new InstanceSpec.Placement(
                                body.node().orElse(""),
                                body.zone().orElse(""),
                                body.apart().orElse(""),
                                body.together().orElse(""),
                                body.prefer().orElse("")),
                        body.instanceClass().orElse(InstanceClass.KEEP),
                        new InstanceAccessInput(
                                body.backendNetwork().orElse(""),
                                body.keypair().orElse(""),
                                privileges(body)),
                        body.userData().orElse(""),
                        seals);
        return executor.create(call, create);
    }

    private static ContainerPrivileges privileges(CreateInstanceRequest body) {
        return new ContainerPrivileges(
                body.capabilities().orElse(List.of()),
                body.maxProcesses().orElse(ContainerPrivileges.DEFAULT.maxProcesses()));
    }

    private static PublishedPort port(PortMappingRequest body) {
        PublishedPort port = new PublishedPort(body.outside(), body.inside());
        return port;
    }

    private ApiResponse change(ApiCall call) {
        var body = call.body(UpdateInstanceRequest.class);
        ChangeInstance change =
                new ChangeInstance(
                        call.variable("instance"),
                        call.ifMatch(),
                        body.name(),
                        body.running(),
                        new LabelPatch(body.labels()));
        return executor.change(call, change);
    }

    /** The port mapping in a request. */
    record PortMappingRequest(
            @IntRange(min = 1, max = 65535) int outside,
            @IntRange(min = 1, max = 65535) int inside) {}

    /** The request to update the instance. */
    record UpdateInstanceRequest(
            Optional<String> name,
            Optional<Boolean> running,
            Map<String, Optional<String>> labels) {}

    /**
     * The request to create an instance.
     *
     * @param apart Anti-affinity group: its instances run on different workers.
     * @param together Affinity group: its instances share a worker.
     * @param prefer The preferred worker.
     * @param backendNetwork The network that it is in; empty for none.
     * @param keypair Keypair that can log in; empty for none.
     * @param userData A script that runs first if it begins with #!, else for cloud-init.
     */
    record CreateInstanceRequest(
            String name,
            String image,
            String flavor,
            Optional<Boolean> running,
            Optional<List<String>> command,
            Map<String, Optional<String>> environment,
            Optional<List<PortMappingRequest>> ports,
            Optional<String> node,
            Optional<String> zone,
            Optional<String> apart,
            Optional<String> together,
            Optional<String> prefer,
            @JsonProperty("class") Optional<InstanceClass> instanceClass,
            Optional<String> backendNetwork,
            Optional<String> keypair,
            Optional<String> userData,
            Optional<List<String>> capabilities,
            @IntRange(min = 1, max = ContainerPrivileges.HIGHEST_PROCESS_LIMIT)
                    Optional<Integer> maxProcesses) {
        @Override
        public String toString() {
            return "CreateInstanceRequest[redacted]";
        }
    }
}
