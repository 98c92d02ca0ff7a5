package dev.covey.master.cluster.certificates;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.cluster.certificates.acme.ConfigureAcme;
import dev.covey.master.cluster.certificates.acme.PublicNames;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.ClusterSpec;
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
        AUTHORITY,
        DATABASE
    }

    private final CommandExecutor executor;
    private final StoreSealer seals;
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
            CommandExecutor executor,
            StoreSealer seals,
            Supplier<TrustBundle> authorities,
            InstantSource time,
            IdGenerator ids) {
        this.executor = executor;
        this.seals = seals;
        this.authorities = authorities;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Lists node, console and CA certificates.", CertificatesView.class),
                        this::list),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL + ":rotate",
                        AccessLevel.ADMIN,
                        new EndpointDoc(
                                TAG,
                                "Rotates node keys and certificates, the CA, or the database's key, without downtime.",
                                EndpointDoc.Payload.of(StartRotationRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::rotate),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        ALL + "/acme",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Enables a publicly trusted ACME certificate for the masters,"
                                                + " renewed automatically.",
                                        SetAcmeServerRequest.class,
                                        ClusterSpec.class)
                                .conditional(),
                        this::choose),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ALL + "/acme",
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(
                                        TAG, "Disables ACME. Masters serve the cluster's own certificate" + " again.")
                                .conditional(),
                        call -> executor.finish(
                                call, new ConfigureAcme(Optional.empty(), Optional.empty(), call.ifMatch()))));
    }

    private ApiResponse choose(ApiCall call) {
        var body = call.body(SetAcmeServerRequest.class);
        AcmeSettings settings = new AcmeSettings(
                body.directory().orElse(AcmeSettings.LETS_ENCRYPT), body.email().orElse(""), time.instant());
        boolean agreed = body.agree().orElse(false);
        FieldChecks.require(agreed, "agree", "is required to accept the ACME service's terms.");
        if (PublicNames.of(executor.reader().local(), settings).all().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "no_public_name",
                    "No master has a DNS name or a public IP address. Set one with 'covey node update NODE"
                            + " --public-address vpn.example.org'.");
        }
        var account = Optional.of(AcmeAccount.generate(seals));
        return executor.change(call, new ConfigureAcme(Optional.of(settings), account, call.ifMatch()));
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        var items = new CertificateRenderer(result.resources(), time.instant()).all();
        return result.mark(ApiResponse.json(
                new CertificatesView(items, result.resources().view().revision())));
    }

    private ApiResponse rotate(ApiCall call) {
        var body = call.body(StartRotationRequest.class);
        What what = body.what();
        Optional<String> node = body.node();
        FieldChecks.require(
                what == What.NODES || node.isEmpty(), "node", "can be given only to rotate the keys of nodes.");
        String type = switch (what) {
            case NODES -> StartRotation.KEYS;
            case AUTHORITY -> StartRotation.AUTHORITY;
            case DATABASE -> StartRotation.DATABASE;
        };
        String from = X509Fingerprint.of(authorities.get().current());
        return executor.accept(call, new StartRotation(ids.id(), type, node, from));
    }

    /**
     * The request to set the ACME server.
     *
     * @param directory The ACME service's directory URL. Default: Let's Encrypt.
     * @param email Where the service sends notices.
     * @param agree Must be true, to accept the service's terms.
     */
    record SetAcmeServerRequest(
            @Destination Optional<String> directory, Optional<String> email, Optional<Boolean> agree) {}

    /**
     * The request to start the rotation.
     *
     * @param what The nodes' keys, the CA, or the key that encrypts the database and its secrets.
     * @param node Only this node's key. Default: all.
     */
    record StartRotationRequest(What what, Optional<String> node) {}

    /** All certificates of the cluster. */
    record CertificatesView(List<CertificateRenderer.CertificateView> items, long revision) {}
}
