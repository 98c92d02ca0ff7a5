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
import dev.covey.master.command.Labels;
import dev.covey.master.command.Seals;
import dev.covey.master.command.instances.ChangeInstance;
import dev.covey.master.command.instances.CreateInstance;
import dev.covey.master.command.instances.DeleteInstance;
import dev.covey.master.command.instances.Given;
import dev.covey.master.rows.InstanceFailure;
import dev.covey.model.ContainerPrivileges;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.PublishedPort;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.model.json.Words;
import dev.covey.runtime.store.View;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Instances that stand alone. */
public final class InstanceEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/instances";
    private static final String ONE = ALL + "/{instance}";

    private final Desk desk;
    private final Lists lists;
    private final Seals seals;

    /** Instances. */
    public InstanceEndpoints(Desk desk, Lists lists, Seals seals) {
        this.desk = desk;
        this.lists = lists;
        this.seals = seals;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(TAG, "Lists instances, by name.", "InstanceList"),
                        call -> lists.of(call, Kind.INSTANCE)),
                Endpoint.reads(
                        SELF + "/instance-failures",
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Lists instances that failed within a day, newest first.",
                                "InstanceFailureList"),
                        this::failures),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(TAG, "Creates an instance.", "NewInstance", "Instance"),
                        this::create),
                Endpoint.reads(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns an instance.", "Instance"),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Starts, stops or renames an instance.",
                                "InstanceInput",
                                "Instance"),
                        this::change),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes an instance and its disk."),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteInstance(
                                                call.variable("instance"), call.ifMatch()))));
    }

    private Response failures(Call call) {
        View view = desk.reading(call).resources().view();
        ObjectNode list = Json.object().put("revision", view.revision());
        ArrayNode items = list.putArray("items");
        InstanceFailure.list(view).forEach(failure -> items.add(Json.tree(failure)));
        return Response.json(200, list);
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(
                reading, reading.resources().find(Type.INSTANCE, call.variable("instance")));
    }

    private Response create(Call call) {
        Fields fields = new Fields(call.request().json());
        CreateInstance create =
                new CreateInstance(
                        fields.text("name"),
                        fields.text("image"),
                        fields.text("flavor"),
                        fields.flag("running").orElse(true),
                        fields.texts("command").orElse(List.of()),
                        fields.changes("environment"),
                        fields.list("ports").orElse(List.of()).stream()
                                .map(InstanceEndpoints::port)
                                .toList(),
                        new InstanceSpec.Wish(
                                fields.optionalText("node").orElse(""),
                                fields.optionalText("zone").orElse(""),
                                fields.optionalText("apart").orElse(""),
                                fields.optionalText("together").orElse(""),
                                fields.optionalText("prefer").orElse("")),
                        fields.optionalText("class")
                                .map(word -> Words.parse("class", word, InstanceClass.class))
                                .orElse(InstanceClass.KEEP),
                        new Given(
                                fields.optionalText("backendNetwork").orElse(""),
                                fields.optionalText("keypair").orElse(""),
                                privileges(fields)),
                        fields.optionalText("userData").orElse(""),
                        seals);
        fields.end();
        return desk.make(call, create);
    }

    private static ContainerPrivileges privileges(Fields fields) {
        return new ContainerPrivileges(
                fields.texts("capabilities").orElse(List.of()),
                fields.number("maxProcesses", 1, ContainerPrivileges.HIGHEST_PROCESS_LIMIT)
                        .orElse(ContainerPrivileges.DEFAULT.maxProcesses()));
    }

    private static PublishedPort port(Fields fields) {
        PublishedPort port =
                new PublishedPort(
                        fields.number("outside", 1, 65535).orElse(0),
                        fields.number("inside", 1, 65535).orElse(0));
        fields.end();
        return port;
    }

    private Response change(Call call) {
        Fields fields = new Fields(call.request().json());
        ChangeInstance change =
                new ChangeInstance(
                        call.variable("instance"),
                        call.ifMatch(),
                        fields.optionalText("name"),
                        fields.flag("running"),
                        new Labels(fields.changes("labels")));
        fields.end();
        return desk.change(call, change);
    }
}
