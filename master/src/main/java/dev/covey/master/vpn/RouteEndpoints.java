package dev.covey.master.vpn;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.membership.DeletionPlanner;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Kind;
import dev.covey.model.RouteSpec;
import dev.covey.model.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for routes, the named pools of inbounds. */
public final class RouteEndpoints {

    private static final String TAG = "routes";
    private static final String ALL = SELF + "/routes";
    private static final String ONE = ALL + "/{route}";

    private final CommandExecutor executor;
    private final ListHandler lists;

    /** Creates the endpoints. */
    public RouteEndpoints(CommandExecutor executor, ListHandler lists) {
        this.executor = executor;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists routes, by name.", RouteView.class),
                        call -> lists.of(call, Kind.ROUTE)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(TAG, "Creates a route.", CreateRouteRequest.class, RouteView.class),
                        this::create),
                ApiEndpoint.reads(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns a route.", RouteView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(TAG, "Updates a route.", UpdateRouteRequest.class, RouteView.class)
                                .conditional(),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes a route. Its inbounds are kept, without a route.")
                                .conditional()
                                .withOwnPlan(),
                        this::delete));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.ROUTE, call.variable("route")));
    }

    private ApiResponse create(ApiCall call) {
        var body = call.body(CreateRouteRequest.class);
        String name = body.name();
        Optional<RouteSpec.Algorithm> algorithm = body.algorithm();
        return executor.create(call, new CreateRoute(name, algorithm.orElse(RouteSpec.Algorithm.LEAST_LOADED)));
    }

    private ApiResponse change(ApiCall call) {
        var body = call.body(UpdateRouteRequest.class);
        ChangeRoute change = new ChangeRoute(
                call.variable("route"), call.ifMatch(), body.name(), body.algorithm(), new LabelPatch(body.labels()));
        return executor.change(call, change);
    }

    private ApiResponse delete(ApiCall call) {
        String route = call.variable("route");
        if (!call.isDryRun()) {
            return executor.finish(call, new DeleteRoute(route, call.ifMatch()));
        }
        ReadResult result = executor.reading(call);
        return result.mark(ApiResponse.json(new DeletionPlanner(result.resources(), executor.live())
                .route(result.resources().find(Type.ROUTE, route))));
    }

    /**
     * The request to create a route.
     *
     * @param name Its name: up to 128 printable characters.
     * @param algorithm How users are spread over its inbounds. Default: to the least loaded.
     */
    record CreateRouteRequest(String name, Optional<RouteSpec.Algorithm> algorithm) {}

    /**
     * The request to update the route.
     *
     * @param name A new name.
     * @param algorithm How users are spread over its inbounds.
     * @param labels Labels to set; null removes one.
     */
    record UpdateRouteRequest(
            Optional<String> name, Optional<RouteSpec.Algorithm> algorithm, Map<String, Optional<String>> labels) {}
}
