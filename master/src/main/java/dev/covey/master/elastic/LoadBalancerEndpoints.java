package dev.covey.master.elastic;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import java.util.List;

/** Read-only REST endpoints for load balancers, which are created and deleted with their elastic clusters. */
public final class LoadBalancerEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/loadbalancers";

    private final CommandExecutor executor;
    private final ListHandler lists;

    /** Creates the endpoints. */
    public LoadBalancerEndpoints(CommandExecutor executor, ListHandler lists) {
        this.executor = executor;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists load balancers.", LoadBalancerView.class),
                        call -> lists.of(call, Kind.LOAD_BALANCER)),
                ApiEndpoint.reads(
                        ALL + "/{balancer}",
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns a load balancer.", LoadBalancerView.class),
                        this::get));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().require(Type.LOAD_BALANCER, call.variable("balancer")));
    }
}
