package dev.covey.master.instances;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.instances.scheduler.ResourceRequirements;
import dev.covey.master.instances.scheduler.WorkerInventory;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.FlavorSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.KeypairSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.PrivateSubnet;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * REST endpoints for the flavors, keypairs and networks that instances depend on. Each can be deleted once no instance
 * uses it.
 */
public final class InstanceDependencyEndpoints {

    private static final String TAG = "instances";

    /** Caps the reported capacity, which is computed one instance at a time. */
    private static final int MAX_ROOM = 1000;

    private final CommandExecutor executor;
    private final ListHandler lists;

    /** Creates the endpoints. */
    public InstanceDependencyEndpoints(CommandExecutor executor, ListHandler lists) {
        this.executor = executor;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return Stream.of(
                        of(
                                Type.FLAVOR,
                                InstanceSpec::flavor,
                                FlavorView.class,
                                CreateFlavorRequest.class,
                                InstanceDependencyEndpoints::flavor),
                        of(
                                Type.KEYPAIR,
                                i -> i.setting().keypair(),
                                KeypairView.class,
                                CreateKeypairRequest.class,
                                InstanceDependencyEndpoints::keypair),
                        of(
                                Type.NETWORK,
                                i -> i.setting().network(),
                                NetworkView.class,
                                CreateNetworkRequest.class,
                                InstanceDependencyEndpoints::network),
                        List.of(ApiEndpoint.reads(
                                SELF + "/flavors/{flavor}/room",
                                AccessLevel.VIEWER,
                                EndpointDoc.reads(
                                        TAG,
                                        "Returns how many more instances of a flavor fit on"
                                                + " the workers, up to 1000.",
                                        RoomView.class),
                                this::room)))
                .flatMap(List::stream)
                .toList();
    }

    private <S extends ResourceSpec, R extends Record> List<ApiEndpoint> of(
            Type<S, NoStatus> type,
            Function<InstanceSpec, String> part,
            Class<? extends Record> view,
            Class<R> request,
            Function<R, Command> create) {
        Kind kind = type.kind();
        String word = kind.word();

        String all = SELF + "/" + kind.plural();
        String one = all + "/{" + word + "}";
        return List.of(
                ApiEndpoint.reads(
                        all,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists %s, by name.".formatted(kind.plural()), view),
                        call -> lists.of(call, kind)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        all,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(TAG, "Creates a %s.".formatted(word), request, view),
                        call -> executor.create(call, create.apply(call.body(request)))),
                ApiEndpoint.reads(
                        one,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns a %s.".formatted(word), view),
                        call -> get(call, type)),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        one,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes a %s that no instance uses.".formatted(word))
                                .conditional(),
                        call -> executor.finish(
                                call, new DeleteUnused<>(type, part, call.variable(word), call.ifMatch()))));
    }

    private <S extends ResourceSpec> ApiResponse get(ApiCall call, Type<S, NoStatus> type) {
        ReadResult result = executor.reading(call);
        return executor.show(
                result, result.resources().find(type, call.variable(type.kind().word())));
    }

    private ApiResponse room(ApiCall call) {
        Resources resources = executor.reading(call).resources();
        FlavorSpec flavor = resources.find(Type.FLAVOR, call.variable("flavor")).spec();
        int room = new WorkerInventory(resources, _ -> false)
                .scheduler()
                .countFitting(ResourceRequirements.of(flavor), MAX_ROOM);
        return ApiResponse.json(new RoomView(room));
    }

    private static Command flavor(CreateFlavorRequest body) {
        return new CreateInstanceDependency(
                body.name(),
                new FlavorSpec(
                        body.cpuMillis().orElse(1000),
                        body.memoryBytes(),
                        body.diskBytes().orElse(0L)));
    }

    private static Command keypair(CreateKeypairRequest body) {
        return new CreateInstanceDependency(
                body.name(), new KeypairSpec(body.publicKey().strip()));
    }

    private static Command network(CreateNetworkRequest body) {
        return new CreateNetwork(body.name(), body.range().map(PrivateSubnet::parse));
    }

    /**
     * The request to create a flavor.
     *
     * @param name Its name: up to 128 printable characters.
     * @param cpuMillis Processor limit in thousandths of a core. Default: 1000.
     * @param memoryBytes Memory limit.
     * @param diskBytes Disk space to reserve. Default: none.
     */
    record CreateFlavorRequest(
            String name,
            @IntRange(min = 0, max = Integer.MAX_VALUE) Optional<Integer> cpuMillis,
            long memoryBytes,
            Optional<Long> diskBytes) {}

    /**
     * The request to create a keypair.
     *
     * @param name Its name: up to 128 printable characters.
     * @param publicKey One line as in authorized_keys.
     */
    record CreateKeypairRequest(String name, String publicKey) {}

    /**
     * The request to create a network.
     *
     * @param name Its name.
     * @param range Address range; default: an unused range.
     */
    record CreateNetworkRequest(String name, Optional<String> range) {}

    /**
     * How many more instances fit.
     *
     * @param instances How many more the workers could take now; at most 1000.
     */
    record RoomView(int instances) {}
}
