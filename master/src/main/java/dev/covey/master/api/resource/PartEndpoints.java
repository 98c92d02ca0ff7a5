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
import dev.covey.master.api.shape.FlavorView;
import dev.covey.master.api.shape.KeypairView;
import dev.covey.master.api.shape.NetworkView;
import dev.covey.master.command.Command;
import dev.covey.master.command.instances.CreateNetwork;
import dev.covey.master.command.instances.CreatePart;
import dev.covey.master.command.instances.DeleteUnused;
import dev.covey.master.scheduler.Need;
import dev.covey.master.scheduler.Workers;
import dev.covey.model.FlavorSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.KeypairSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.ResourceSpec;
import dev.covey.model.PrivateSubnet;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * REST endpoints for the flavors, keypairs and networks that instances depend on. Each can be
 * deleted once no instance uses it.
 */
public final class PartEndpoints {

    private static final String TAG = "instances";

    /** Caps the reported capacity, which is computed one instance at a time. */
    private static final int MOST_ROOM = 1000;

    private final Desk desk;
    private final Lists lists;

    /** Creates the endpoints. */
    public PartEndpoints(Desk desk, Lists lists) {
        this.desk = desk;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return Stream.of(
                        of(
                                Type.FLAVOR,
                                InstanceSpec::flavor,
                                FlavorView.class,
                                CreateFlavorRequest.class,
                                PartEndpoints::flavor),
                        of(
                                Type.KEYPAIR,
                                i -> i.setting().keypair(),
                                KeypairView.class,
                                CreateKeypairRequest.class,
                                PartEndpoints::keypair),
                        of(
                                Type.NETWORK,
                                i -> i.setting().network(),
                                NetworkView.class,
                                CreateNetworkRequest.class,
                                PartEndpoints::network),
                        List.of(
                                Endpoint.reads(
                                        SELF + "/flavors/{flavor}/room",
                                        Access.VIEWER,
                                        Doc.reads(
                                                TAG,
                                                "Returns how many more instances of a flavor fit on"
                                                        + " the workers, up to 1000.",
                                                RoomView.class),
                                        this::room)))
                .flatMap(List::stream)
                .toList();
    }

    private <S extends ResourceSpec, R extends Record> List<Endpoint> of(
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
                Endpoint.reads(
                        all,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists %s, by name.".formatted(kind.plural()), view),
                        call -> lists.of(call, kind)),
                Endpoint.writes(
                        Method.POST,
                        all,
                        Access.ADMIN,
                        Doc.makes(TAG, "Creates a %s.".formatted(word), request, view),
                        call -> desk.make(call, create.apply(call.body(request)))),
                Endpoint.reads(
                        one,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a %s.".formatted(word), view),
                        call -> get(call, type)),
                Endpoint.writes(
                        Method.DELETE,
                        one,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes a %s that no instance uses.".formatted(word)),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteUnused<>(
                                                type, part, call.variable(word), call.ifMatch()))));
    }

    private <S extends ResourceSpec> Response get(Call call, Type<S, NoStatus> type) {
        Reading reading = desk.reading(call);
        return desk.show(
                reading, reading.resources().find(type, call.variable(type.kind().word())));
    }

    private Response room(Call call) {
        Resources resources = desk.reading(call).resources();
        FlavorSpec flavor = resources.find(Type.FLAVOR, call.variable("flavor")).spec();
        int room = new Workers(resources, _ -> false).scheduler().room(Need.of(flavor), MOST_ROOM);
        return Response.json(new RoomView(room));
    }

    private static Command flavor(CreateFlavorRequest body) {
        return new CreatePart(
                body.name(),
                new FlavorSpec(
                        body.cpuMillis().orElse(1000),
                        body.memoryBytes(),
                        body.diskBytes().orElse(0L)));
    }

    private static Command keypair(CreateKeypairRequest body) {
        return new CreatePart(body.name(), new KeypairSpec(body.publicKey().strip()));
    }

    private static Command network(CreateNetworkRequest body) {
        return new CreateNetwork(body.name(), body.range().map(PrivateSubnet::parse));
    }

    /** The request to create one flavor. */
    record CreateFlavorRequest(
            String name,
            @IntRange(min = 0, max = Integer.MAX_VALUE) Optional<Integer> cpuMillis,
            long memoryBytes,
            Optional<Long> diskBytes) {}

    /**
     * The request to create one keypair.
     *
     * @param publicKey One line as in authorized_keys.
     */
    record CreateKeypairRequest(String name, String publicKey) {}

    /**
     * The request to create one network.
     *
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
