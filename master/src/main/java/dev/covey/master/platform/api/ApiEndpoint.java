package dev.covey.master.platform.api;

import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;

/** One API operation: its route, required access, forwarding policy, documentation and handler. */
public record ApiEndpoint(
        HttpRoute route,
        AccessLevel access,
        ForwardingPolicy reach,
        EndpointDoc doc,
        EndpointHandler handler) {

    /** The base path of this cluster's resources. */
    public static final String SELF = "/v1/clusters/self";

    /** An endpoint that only reads this master's copy of the store. */
    public static ApiEndpoint reads(
            String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, path),
                access,
                ForwardingPolicy.LOCAL,
                doc,
                handler);
    }

    /** Creates an endpoint whose response includes live metrics. */
    public static ApiEndpoint live(
            String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, path), access, ForwardingPolicy.LIVE, doc, handler);
    }

    /** Creates a read-only POST endpoint that is never forwarded. */
    public static ApiEndpoint queries(
            String path, AccessLevel access, EndpointDoc doc, EndpointHandler handler) {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.POST, path),
                access,
                ForwardingPolicy.LOCAL,
                doc,
                handler);
    }

    /** Creates an endpoint that runs on the active master. */
    public static ApiEndpoint writes(
            RequestMethod method,
            String path,
            AccessLevel access,
            EndpointDoc doc,
            EndpointHandler handler) {
        return new ApiEndpoint(
                HttpRoute.of(method, path), access, ForwardingPolicy.ACTIVE, doc, handler);
    }
}
