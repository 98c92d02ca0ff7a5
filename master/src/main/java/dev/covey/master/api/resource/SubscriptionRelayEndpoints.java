package dev.covey.master.api.resource;

import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Request;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reader;
import dev.covey.master.subscription.Subscriptions;
import dev.covey.master.subscription.relay.RelayCertificateOrder;
import dev.covey.master.subscription.relay.RelayProtocol;
import dev.covey.master.subscription.relay.RelayProtocol.CertificateReply;
import dev.covey.master.subscription.relay.RelayProtocol.CertificateRequest;
import dev.covey.master.subscription.relay.RelayProtocol.CheckRequest;
import dev.covey.master.subscription.relay.RelayProtocol.LookupRequest;
import dev.covey.master.subscription.relay.RelayResponder;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the {@link RelayProtocol} to nodes that show their certificate, and to nobody else. */
public record SubscriptionRelayEndpoints(
        Reader reader,
        Subscriptions subscriptions,
        Supplier<MasterKeys> keys,
        InstantSource time,
        IdGenerator ids) {

    private static final String JSON = "application/json";

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                endpoint(RelayProtocol.LOOKUP, "For nodes: the profile of a token.", this::lookup),
                endpoint(RelayProtocol.CHECK, "For nodes: which copies are invalid.", this::check),
                endpoint(
                        RelayProtocol.CERTIFICATE,
                        "For nodes: a certificate to serve subscriptions with.",
                        this::certificate));
    }

    private static Endpoint endpoint(String path, String summary, Function<Request, Object> reply) {
        return Endpoint.asks(
                path,
                Access.PUBLIC,
                new Doc("subscription", summary, Doc.Payload.of(JSON), 200, Doc.Payload.of(JSON)),
                call -> Response.json(reply.apply(call.request())));
    }

    private Object lookup(Request request) {
        authenticate(request);
        LookupRequest lookup = Json.readStrict(request.json(), LookupRequest.class);
        return new RelayResponder(subscriptions).lookup(reader.local().view(), lookup);
    }

    private Object check(Request request) {
        authenticate(request);
        CheckRequest check = Json.readStrict(request.json(), CheckRequest.class);
        return new RelayResponder(subscriptions).check(reader.local(), check);
    }

    private Object certificate(Request request) {
        Resource<NodeSpec, NodeStatus> node = authenticate(request);
        PublicKey key = Json.readStrict(request.json(), CertificateRequest.class).verifiedKey();
        Resources resources = reader.local();
        CertificateAuthority authority = keys.get().authority();
        CertificateTemplate order =
                RelayCertificateOrder.of(resources, authority.clusterId(), node.id(), key);
        return new CertificateReply(
                PemCodec.text(authority.issue(order, time.instant(), ids::secret)),
                node.spec().publicAddress(),
                resources.ownCluster().flatMap(cluster -> cluster.spec().acme()));
    }

    private Resource<NodeSpec, NodeStatus> authenticate(Request request) {
        Optional<Resource<NodeSpec, NodeStatus>> node = Forwarded.node(request, reader.local());
        if (node.isEmpty()) {
            throw new ProblemException(
                    new Problem.Forbidden(
                            "not_a_member", "Expected the certificate of a node of this cluster."));
        }
        request.markAuthenticated();
        return node.get();
    }
}
