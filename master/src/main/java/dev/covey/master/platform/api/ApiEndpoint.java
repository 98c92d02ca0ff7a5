package dev.covey.master.platform.api;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Copyable;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.vpn.VpnKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** One API operation: its route, required access, forwarding policy, documentation and handler. */
@Copyable
public record ApiEndpoint(
        HttpRoute route, AccessLevel access, ForwardingPolicy reach, EndpointDoc doc, EndpointHandler handler)
        implements ApiEndpointBuilder.With {

    /** The base path of this cluster's resources. */
    public static final String SELF = "/v1/clusters/self";

    /** Returns whether {@code ?plan=true} makes it a dry run. */
    public boolean offersPlan() {
        return reach == ForwardingPolicy.ACTIVE && !route.method().safe() && !doc.has(EndpointDoc.Trait.NO_PLAN);
    }

    /** Returns all query parameters that it takes. */
    public List<QueryParameter> parameters() {
        return (offersPlan() ? doc.with(QueryParameter.PLAN, QueryParameter.DESTROY_DATA) : doc).parameters();
    }

    /** Returns a copy that resellers may call, unless it needs more than the role support. */
    public ApiEndpoint forResellers() {
        return withDoc(doc.forResellers());
    }

    /** Returns whether resellers may call it. They are refused unless an endpoint is known to be safe. */
    public boolean admitsResellers() {
        return access == AccessLevel.OWN
                || (AccessRole.SUPPORT.includes(access.role())
                        && (doc.has(EndpointDoc.Trait.FOR_RESELLERS) || isBelowUser()));
    }

    /** Calls the handler. */
    ApiResponse handle(ApiCall call, StoreReader reader) {
        return handler.handle(new ApiCall(
                call.request(),
                variables(call, reader),
                call.authenticatedCaller(),
                call.requestId(),
                doc.has(EndpointDoc.Trait.FOR_NODES)));
    }

    /** Below a user, a reseller's call is bound to the id of a user whom they own. */
    private Map<String, String> variables(ApiCall call, StoreReader reader) {
        if (!isBelowUser() || !call.caller().actor().isReseller()) {
            return call.variables();
        }
        Map<String, String> variables = new HashMap<>(call.variables());
        variables.put(
                "user",
                call.caller()
                        .actor()
                        .find(reader.reading(call.request()).resources(), VpnKinds.USER, call.variable("user"))
                        .id());
        return variables;
    }

    private boolean isBelowUser() {
        return route.template().startsWith(SELF + "/users/{user}/");
    }

    /** Refuses a request that a token's scope does not cover. The tag of an endpoint is its kind. */
    void checkScope(ApiRequest request, CommandActor actor) {
        boolean exempt = access == AccessLevel.OWN || doc.has(EndpointDoc.Trait.ANY_SCOPE);
        if (!exempt && !actor.scope().equals(TokenScope.ALL)) {
            if (!doc.has(EndpointDoc.Trait.FOR_PROJECT_TOKENS)) {
                actor.requireNoProjectLimit();
            }
            actor.require(verb(request), doc.tag());
        }
    }

    private TokenScope.Verb verb(ApiRequest request) {
        if (route.method().safe() || reach == ForwardingPolicy.LOCAL) {
            return TokenScope.Verb.READ;
        }
        String action = route.template().endsWith(":bulk")
                ? request.json().path("action").asString("")
                : "";
        if (route.method() == RequestMethod.DELETE || action.equals("delete")) {
            return TokenScope.Verb.DELETE;
        }
        boolean creates = doc.has(EndpointDoc.Trait.CREATING)
                || (route.method() == RequestMethod.POST && route.template().endsWith("/" + doc.tag()));
        return creates || action.equals("create") ? TokenScope.Verb.CREATE : TokenScope.Verb.UPDATE;
    }

    /**
     * Refuses a request that asks for something which the handler would ignore. Probes and VPN apps add parameters of
     * their own, and nodes may be newer, so those endpoints accept any.
     */
    void checkDeclared(ApiCall call) {
        if (!offersPlan() && call.isDryRun()) {
            throw HttpErrors.malformed("plan_not_supported", "This request has no dry run. Nothing was changed.");
        }
        if (!route.method().safe()
                && !doc.has(EndpointDoc.Trait.CONDITIONAL)
                && call.ifMatch().isPresent()) {
            throw HttpErrors.malformed(
                    "if_match_not_supported",
                    "This request cannot be made conditional with If-Match. Nothing was changed.");
        }
        if (doc.has(EndpointDoc.Trait.FOR_NODES) || !route.template().startsWith("/v1/")) {
            return;
        }
        List<String> known = parameters().stream().map(QueryParameter::name).toList();
        for (String name : new TreeSet<>(call.request().target().query().keySet())) {
            if (!known.contains(name)) {
                throw HttpErrors.unknownName("parameter", name, known);
            }
        }
        if (!route.method().safe()
                && doc.request().equals(EndpointDoc.Payload.NONE)
                && !call.request().json().isEmpty()) {
            throw HttpErrors.malformed(
                    "unknown_field", "This request takes no body. Its options go into the query. Nothing was changed.");
        }
        // A filter or an order that does not fit the items is refused even if there are none.
        doc.response()
                .type()
                .filter(_ -> known.contains(ListFilter.PARAMETER.name())
                        && doc.response().shape() == EndpointDoc.Shape.LIST)
                .ifPresent(item -> {
                    var _ = ListFilter.of(call, item);
                    var _ = ListOrder.of(call, item);
                });
    }

    /** An endpoint that only reads this master's copy of the store. */
    public static ApiEndpoint reads(String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(HttpRoute.of(RequestMethod.GET, path), access, ForwardingPolicy.LOCAL, doc, handler);
    }

    /** Creates an endpoint whose response includes live metrics. */
    public static ApiEndpoint live(String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(HttpRoute.of(RequestMethod.GET, path), access, ForwardingPolicy.LIVE, doc, handler);
    }

    /** Creates a read-only POST endpoint that is never forwarded. */
    public static ApiEndpoint queries(String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(HttpRoute.of(RequestMethod.POST, path), access, ForwardingPolicy.LOCAL, doc, handler);
    }

    /** Creates an endpoint that runs on the active master. */
    public static ApiEndpoint writes(
            RequestMethod method, String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(HttpRoute.of(method, path), access, ForwardingPolicy.ACTIVE, doc, handler);
    }
}
