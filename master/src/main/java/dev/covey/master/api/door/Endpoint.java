package dev.covey.master.api.door;

import dev.covey.master.api.http.HttpRoute;
import dev.covey.master.api.http.Method;

/** One API operation: its route, required access, forwarding policy, documentation and handler. */
public record Endpoint(HttpRoute route, Access access, Reach reach, Doc doc, Handler handler) {

    /** The base path of this cluster's resources. */
    public static final String SELF = "/v1/clusters/self";

    /** An endpoint that only reads this master's copy of the store. */
    public static Endpoint reads(String path, Access access, Doc doc, Handler handler) {
        return new Endpoint(HttpRoute.of(Method.GET, path), access, Reach.LOCAL, doc, handler);
    }

    /** Creates an endpoint whose response includes live metrics. */
    public static Endpoint live(String path, Access access, Doc doc, Handler handler) {
        return new Endpoint(HttpRoute.of(Method.GET, path), access, Reach.LIVE, doc, handler);
    }

    /** Creates a read-only POST endpoint that is never forwarded. */
    public static Endpoint asks(String path, Access access, Doc doc, Handler handler) {
        return new Endpoint(HttpRoute.of(Method.POST, path), access, Reach.LOCAL, doc, handler);
    }

    /** Creates an endpoint that runs on the active master. */
    public static Endpoint writes(
            Method method, String path, Access access, Doc doc, Handler handler) {
        return new Endpoint(HttpRoute.of(method, path), access, Reach.ACTIVE, doc, handler);
    }
}
