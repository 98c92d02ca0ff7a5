package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.acme.record.OrderRecord;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.CertificateShapes;
import dev.covey.master.command.Expect;
import dev.covey.master.command.trust.ChooseAcme;
import dev.covey.master.command.trust.StartRotation;
import dev.covey.model.AcmeSettings;
import dev.covey.model.Check;
import dev.covey.model.json.Json;
import dev.covey.model.json.Words;
import dev.covey.pki.x509.Authorities;
import dev.covey.pki.x509.Fingerprint;
import dev.covey.runtime.ids.Ids;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Certificates: which there are, and new ones in their place. */
public final class CertificateEndpoints {

    private static final String TAG = "certificates";
    private static final String ALL = SELF + "/certificates";

    private enum What {
        NODES,
        AUTHORITY
    }

    private final Desk desk;
    private final Supplier<Authorities> authorities;
    private final InstantSource time;
    private final Ids ids;

    /**
     * Certificates of a cluster.
     *
     * @param authorities that it believes now
     * @param time cluster time
     */
    public CertificateEndpoints(
            Desk desk, Supplier<Authorities> authorities, InstantSource time, Ids ids) {
        this.desk = desk;
        this.authorities = authorities;
        this.time = time;
        this.ids = ids;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(TAG, "Lists node, console and CA certificates.", "Certificates"),
                        this::list),
                Endpoint.writes(
                        Method.POST,
                        ALL + ":rotate",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Rotates node keys and certificates, or the CA, without downtime.",
                                "NewRotation",
                                202,
                                "Operation"),
                        this::rotate),
                Endpoint.writes(
                        Method.PUT,
                        ALL + "/acme",
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Enables a publicly trusted ACME certificate for the masters,"
                                        + " renewed automatically.",
                                "AcmeInput",
                                "Cluster"),
                        this::choose),
                Endpoint.writes(
                        Method.DELETE,
                        ALL + "/acme",
                        Access.ADMIN,
                        Doc.does(
                                TAG,
                                "Disables ACME. Masters serve the cluster's own certificate"
                                        + " again."),
                        call ->
                                desk.finish(
                                        call, new ChooseAcme(Optional.empty(), call.ifMatch()))));
    }

    private Response choose(Call call) {
        Fields fields = new Fields(call.request().json());
        AcmeSettings settings =
                new AcmeSettings(
                        fields.optionalText("directory").orElse(AcmeSettings.LETS_ENCRYPT),
                        fields.optionalText("email").orElse(""),
                        time.instant());
        boolean agreed = fields.flag("agree").orElse(false);
        fields.end();
        Check.that(agreed, "agree", "true, to accept the ACME service's terms", false);
        if (OrderRecord.of(desk.reader().local()).names().isEmpty()) {
            throw Expect.conflict(
                    "no_public_name",
                    "Expected a master with a DNS name as its public address, but none has one. Set"
                        + " one with 'covey node update NODE --public-address vpn.example.org'.");
        }
        return desk.change(call, new ChooseAcme(Optional.of(settings), call.ifMatch()));
    }

    private Response list(Call call) {
        Reading reading = desk.reading(call);
        ObjectNode answer = Json.object();
        new CertificateShapes(reading.resources(), time.instant())
                .all()
                .forEach(answer.putArray("items")::add);
        answer.put("revision", reading.resources().view().revision());
        return reading.mark(Response.json(answer));
    }

    private Response rotate(Call call) {
        Fields fields = new Fields(call.request().json());
        What what = Words.parse("what", fields.text("what"), What.class);
        Optional<String> node = fields.optionalText("node");
        fields.end();
        Check.that(
                what == What.NODES || node.isEmpty(),
                "node",
                "absent, because all nodes share the CA",
                node.orElse(""));
        String type = what == What.NODES ? StartRotation.KEYS : StartRotation.AUTHORITY;
        String from = Fingerprint.of(authorities.get().current());
        return desk.accept(call, new StartRotation(ids.id(), type, node, from));
    }
}
