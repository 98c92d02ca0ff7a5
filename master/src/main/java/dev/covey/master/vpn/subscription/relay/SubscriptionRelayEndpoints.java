package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.AcmeReply;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckRequest;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupRequest;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Serves the {@link RelayProtocol} to nodes that present their certificate, and to nobody else. */
public record SubscriptionRelayEndpoints(StoreReader reader, SubscriptionService subscriptions) {

    private static final String JSON = "application/json";

    /** The endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                endpoint(RelayProtocol.LOOKUP, "For nodes: the profile of a token.", this::lookup),
                endpoint(RelayProtocol.LIST, "For nodes: the content of a split list.", this::list),
                endpoint(RelayProtocol.CHECK, "For nodes: which copies are invalid.", this::check),
                endpoint(
                        RelayProtocol.ACME, "For nodes: where and for which name to order a certificate.", this::acme));
    }

    private static ApiEndpoint endpoint(String path, String summary, Function<ApiRequest, Object> reply) {
        return ApiEndpoint.queries(
                path,
                AccessLevel.PUBLIC,
                new EndpointDoc(
                                "subscription",
                                summary,
                                EndpointDoc.Payload.of(JSON),
                                200,
                                EndpointDoc.Payload.of(JSON))
                        .forNodes(),
                call -> ApiResponse.json(reply.apply(call.request())));
    }

    private Object lookup(ApiRequest request) {
        String node = authenticate(request).id();
        LookupRequest sent = Json.read(request.json(), LookupRequest.class);
        var lookup =
                new LookupRequest(sent.token(), sent.client().map(client -> client.through(node)), sent.logoHash());
        return reader.confirmingDenial(
                () -> new RelayResponder(subscriptions).lookup(reader.local().view(), lookup),
                reply -> reply.profile().isEmpty());
    }

    private Object check(ApiRequest request) {
        authenticate(request);
        CheckRequest check = Json.read(request.json(), CheckRequest.class);
        return reader.confirmingDenial(
                () -> new RelayResponder(subscriptions).check(reader.local(), check),
                reply -> !reply.invalid().isEmpty());
    }

    private Object list(ApiRequest request) {
        authenticate(request);
        return new RelayResponder(subscriptions).list(Json.read(request.json(), RelayProtocol.ListRequest.class));
    }

    private Object acme(ApiRequest request) {
        Resource<NodeSpec, NodeStatus> node = authenticate(request);
        Resources resources = reader.local();
        return new AcmeReply(
                node.spec().publicAddress(),
                resources.ownCluster().flatMap(cluster -> cluster.spec().acme()));
    }

    private Resource<NodeSpec, NodeStatus> authenticate(ApiRequest request) {
        Optional<Resource<NodeSpec, NodeStatus>> node = ForwardedHeaders.node(request, reader.local());
        if (node.isEmpty()) {
            throw new ProblemException(new Problem.Forbidden(
                    "not_a_member", "This request requires the certificate of a node of this cluster."));
        }
        request.markAuthenticated();
        return node.get();
    }
}
