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
import dev.covey.master.command.Seals;
import dev.covey.master.command.instances.CreateCloud;
import dev.covey.master.command.instances.DeleteCloud;
import dev.covey.master.openstack.Login;
import dev.covey.master.openstack.StackKeeper;
import dev.covey.model.Check;
import dev.covey.model.CloudSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.pki.x509.Pem;
import dev.covey.runtime.ids.Ids;
import java.util.List;

/** Clouds in which elastic clusters can run. One that does not let Covey in is refused. */
public final class CloudEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/clouds";
    private static final String ONE = ALL + "/{cloud}";

    private final Desk desk;
    private final Lists lists;
    private final Seals seals;
    private final StackKeeper keeper;
    private final Ids ids;

    /** Clouds, and what talks to them. */
    public CloudEndpoints(Desk desk, Lists lists, Seals seals, StackKeeper keeper, Ids ids) {
        this.desk = desk;
        this.lists = lists;
        this.seals = seals;
        this.keeper = keeper;
        this.ids = ids;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(TAG, "Lists clouds, by name.", "CloudList"),
                        call -> lists.of(call, Kind.CLOUD)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Adds a cloud after verifying its credentials.",
                                "NewCloud",
                                "Cloud"),
                        this::create),
                Endpoint.reads(
                        ONE, Access.VIEWER, Doc.reads(TAG, "Returns a cloud.", "Cloud"), this::get),
                Endpoint.reads(
                        ONE + "/offer",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Lists the cloud's resources that elastic clusters can use.",
                                "CloudOffer"),
                        this::offer),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Removes a cloud that is no longer in use."),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteCloud(call.variable("cloud"), call.ifMatch()))));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.CLOUD, call.variable("cloud")));
    }

    private Response offer(Call call) {
        var cloud = desk.reading(call).resources().find(Type.CLOUD, call.variable("cloud"));
        return Response.json(Json.tree(keeper.offer(cloud)));
    }

    private static String authorities(Fields fields) {
        String pem = fields.optionalText("caCertificate").orElse("");
        // Refuses what is no certificate, before anybody is dialled.
        return pem.isEmpty() ? "" : Pem.text(Pem.certificates(pem));
    }

    private Response create(Call call) {
        Fields fields = new Fields(call.request().json());
        String name = fields.text("name");
        Check.name("name", name);
        String secret = fields.text("secret");
        Check.text("secret", secret, 1, 4096);
        String id = ids.id();
        CloudSpec cloud =
                new CloudSpec(
                        fields.text("authUrl"),
                        fields.optionalText("region").orElse(""),
                        new CloudSpec.Account(
                                fields.text("user"),
                                fields.optionalText("domain").orElse(""),
                                fields.optionalText("project").orElse("")),
                        seals.seal(new Key(Kind.CLOUD, id).specRow(), secret),
                        authorities(fields),
                        fields.text("network"),
                        fields.optionalText("publicNetwork").orElse(""),
                        fields.optionalText("dnsZone").orElse(""));
        fields.end();
        Menu menu = new Menu(keeper.offer(Login.of(cloud, secret)));
        menu.check("network", cloud.network());
        menu.check("publicNetwork", cloud.publicNetwork());
        return desk.make(call, new CreateCloud(id, name, cloud));
    }
}
