package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.acme.record.OrderRecord;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.CertificateShapes;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.Expect;
import dev.covey.master.command.trust.ChooseAcme;
import dev.covey.master.command.trust.StartRotation;
import dev.covey.model.AcmeSettings;
import dev.covey.model.FieldChecks;
import dev.covey.model.ClusterSpec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** REST endpoints for listing and rotating certificates and for configuring ACME. */
public final class CertificateEndpoints {

    private static final String TAG = "certificates";
    private static final String ALL = SELF + "/certificates";

    private enum What {
        NODES,
        AUTHORITY
    }

    private final Desk desk;
    private final Supplier<TrustBundle> authorities;
    private final InstantSource time;
    private final IdGenerator ids;

    /**
     * Creates the endpoints.
     *
     * @param authorities the currently trusted CAs
     * @param time cluster time
     */
    public CertificateEndpoints(
            Desk desk, Supplier<TrustBundle> authorities, InstantSource time, IdGenerator ids) {
        this.desk = desk;
        this.authorities = authorities;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Lists node, console and CA certificates.",
                                CertificatesView.class),
                        this::list),
                Endpoint.writes(
                        Method.POST,
                        ALL + ":rotate",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Rotates node keys and certificates, or the CA, without downtime.",
                                Doc.Payload.of(StartRotationRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        this::rotate),
                Endpoint.writes(
                        Method.PUT,
                        ALL + "/acme",
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Enables a publicly trusted ACME certificate for the masters,"
                                        + " renewed automatically.",
                                SetAcmeServerRequest.class,
                                ClusterSpec.class),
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
        var body = call.body(SetAcmeServerRequest.class);
        AcmeSettings settings =
                new AcmeSettings(
                        body.directory().orElse(AcmeSettings.LETS_ENCRYPT),
                        body.email().orElse(""),
                        time.instant());
        boolean agreed = body.agree().orElse(false);
        FieldChecks.that(agreed, "agree", "true, to accept the ACME service's terms", false);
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
        var items = new CertificateShapes(reading.resources(), time.instant()).all();
        return reading.mark(
                Response.json(new CertificatesView(items, reading.resources().view().revision())));
    }

    private Response rotate(Call call) {
        var body = call.body(StartRotationRequest.class);
        What what = body.what();
        Optional<String> node = body.node();
        FieldChecks.that(
                what == What.NODES || node.isEmpty(),
                "node",
                "absent, because all nodes share the CA",
                node.orElse(""));
        String type = what == What.NODES ? StartRotation.KEYS : StartRotation.AUTHORITY;
        String from = X509Fingerprint.of(authorities.get().current());
        return desk.accept(call, new StartRotation(ids.id(), type, node, from));
    }

    /** The request to set the ACME server. */
    record SetAcmeServerRequest(
            Optional<String> directory, Optional<String> email, Optional<Boolean> agree) {}

    /** The request to start the rotation. */
    record StartRotationRequest(What what, Optional<String> node) {}

    /** All certificates of the cluster. */
    record CertificatesView(List<CertificateShapes.CertificateView> items, long revision) {}
}
