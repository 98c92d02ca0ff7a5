package dev.covey.master.cluster;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import java.util.List;
import java.util.function.Function;

/** Another program's API, with endpoints of its own beside Covey's. They are not in the OpenAPI document. */
public interface ForeignApi {
    /** Returns the first segment of its paths. */
    String folder();

    /**
     * Returns the handler of those paths.
     *
     * @param routers makes a router that authorizes, guards and forwards calls as Covey's own does
     */
    Function<ApiRequest, ApiResponse> handler(Function<List<ApiEndpoint>, ApiRouter> routers);
}
