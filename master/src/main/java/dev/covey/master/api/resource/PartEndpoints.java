package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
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
import dev.covey.model.Spec;
import dev.covey.model.Subnet;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Flavors, keypairs and networks: what instances are made of. Each is made, looked at, and deleted
 * once no instance has it.
 */
public final class PartEndpoints {

    private static final String TAG = "instances";

    /** Nobody needs to know of more room than this, and it is counted one by one. */
    private static final int MOST_ROOM = 1000;

    private final Desk desk;
    private final Lists lists;

    /** What instances are made of. */
    public PartEndpoints(Desk desk, Lists lists) {
        this.desk = desk;
        this.lists = lists;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return Stream.of(
                        of(Type.FLAVOR, InstanceSpec::flavor, PartEndpoints::flavor),
                        of(Type.KEYPAIR, i -> i.setting().keypair(), PartEndpoints::keypair),
                        of(Type.NETWORK, i -> i.setting().network(), PartEndpoints::network),
                        List.of(
                                Endpoint.reads(
                                        SELF + "/flavors/{flavor}/room",
                                        Access.VIEWER,
                                        Doc.reads(
                                                TAG,
                                                "Returns how many more instances of a flavor fit on"
                                                        + " the workers, up to 1000.",
                                                "Room"),
                                        this::room)))
                .flatMap(List::stream)
                .toList();
    }

    private <S extends Spec> List<Endpoint> of(
            Type<S, NoStatus> type,
            Function<InstanceSpec, String> part,
            Function<Fields, Command> create) {
        Kind kind = type.kind();
        String word = kind.word();
        String shape = word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
        String all = SELF + "/" + kind.plural();
        String one = all + "/{" + word + "}";
        return List.of(
                Endpoint.reads(
                        all,
                        Access.VIEWER,
                        Doc.reads(
                                TAG, "Lists %s, by name.".formatted(kind.plural()), shape + "List"),
                        call -> lists.of(call, kind)),
                Endpoint.writes(
                        Method.POST,
                        all,
                        Access.ADMIN,
                        Doc.makes(TAG, "Creates a %s.".formatted(word), "New" + shape, shape),
                        call -> desk.make(call, read(call, create))),
                Endpoint.reads(
                        one,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a %s.".formatted(word), shape),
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

    private <S extends Spec> Response get(Call call, Type<S, NoStatus> type) {
        Reading reading = desk.reading(call);
        return desk.show(
                reading, reading.resources().find(type, call.variable(type.kind().word())));
    }

    private Response room(Call call) {
        Resources resources = desk.reading(call).resources();
        FlavorSpec flavor = resources.find(Type.FLAVOR, call.variable("flavor")).spec();
        int room = new Workers(resources, _ -> false).scheduler().room(Need.of(flavor), MOST_ROOM);
        return Response.json(Json.object().put("instances", room));
    }

    private static Command read(Call call, Function<Fields, Command> create) {
        Fields fields = new Fields(call.request().json());
        Command command = create.apply(fields);
        fields.end();
        return command;
    }

    private static Command flavor(Fields fields) {
        return new CreatePart(
                fields.text("name"),
                new FlavorSpec(
                        fields.number("cpuMillis", 0, Integer.MAX_VALUE).orElse(1000),
                        fields.number("memoryBytes").orElse(0L),
                        fields.number("diskBytes").orElse(0L)));
    }

    private static Command keypair(Fields fields) {
        return new CreatePart(
                fields.text("name"), new KeypairSpec(fields.text("publicKey").strip()));
    }

    private static Command network(Fields fields) {
        return new CreateNetwork(
                fields.text("name"), fields.optionalText("range").map(Subnet::parse));
    }
}
