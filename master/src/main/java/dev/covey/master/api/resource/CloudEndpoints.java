package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.CloudView;
import dev.covey.master.command.Seals;
import dev.covey.master.command.instances.CreateCloud;
import dev.covey.master.command.instances.DeleteCloud;
import dev.covey.master.openstack.Login;
import dev.covey.master.openstack.Offer;
import dev.covey.master.openstack.StackKeeper;
import dev.covey.model.FieldChecks;
import dev.covey.model.CloudSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Optional;

/**
 * REST endpoints for the OpenStack clouds that elastic clusters run in. A cloud is added only if
 * Covey can log in to it.
 */
public final class CloudEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/clouds";
    private static final String ONE = ALL + "/{cloud}";

    private final Desk desk;
    private final Lists lists;
    private final Seals seals;
    private final StackKeeper keeper;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public CloudEndpoints(Desk desk, Lists lists, Seals seals, StackKeeper keeper, IdGenerator ids) {
        this.desk = desk;
        this.lists = lists;
        this.seals = seals;
        this.keeper = keeper;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists clouds, by name.", CloudView.class),
                        call -> lists.of(call, Kind.CLOUD)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Adds a cloud after verifying its credentials.",
                                CreateCloudRequest.class,
                                CloudView.class),
                        this::create),
                Endpoint.reads(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a cloud.", CloudView.class),
                        this::get),
                Endpoint.reads(
                        ONE + "/offer",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Lists the cloud's resources that elastic clusters can use.",
                                Offer.class),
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

    private static String authorities(CreateCloudRequest body) {
        String pem = body.caCertificate().orElse("");
        // Rejects invalid PEM before connecting to the cloud.
        return pem.isEmpty() ? "" : PemCodec.text(PemCodec.certificates(pem));
    }

    private Response create(Call call) {
        var body = call.body(CreateCloudRequest.class);
        String name = body.name();
        FieldChecks.name("name", name);
        String secret = body.secret();
        FieldChecks.text("secret", secret, 1, 4096);
        String id = ids.id();
        CloudSpec cloud =
                new CloudSpec(
                        body.authUrl(),
                        body.region().orElse(""),
                        new CloudSpec.Account(
                                body.user(), body.domain().orElse(""), body.project().orElse("")),
                        seals.seal(new Key(Kind.CLOUD, id).specRow(), secret),
                        authorities(body),
                        body.network(),
                        body.publicNetwork().orElse(""),
                        body.dnsZone().orElse(""));
        Menu menu = new Menu(keeper.offer(Login.of(cloud, secret)));
        menu.check("network", cloud.network());
        menu.check("publicNetwork", cloud.publicNetwork());
        return desk.make(call, new CreateCloud(id, name, cloud));
    }

    /**
     * The request to create one cloud.
     *
     * @param authUrl Keystone URL, such as https://cloud.example.org:5000/v3.
     * @param user A user's name, or the id of an application credential.
     * @param domain Domain of the user and the project; none with an application credential.
     * @param network Default network for servers.
     * @param publicNetwork External network for public addresses.
     * @param dnsZone DNS zone for cluster names.
     * @param caCertificate CA certificates in PEM format, if the cloud uses a private CA.
     */
    record CreateCloudRequest(
            String name,
            String secret,
            String authUrl,
            Optional<String> region,
            String user,
            Optional<String> domain,
            Optional<String> project,
            String network,
            Optional<String> publicNetwork,
            Optional<String> dnsZone,
            Optional<String> caCertificate) {}
}
