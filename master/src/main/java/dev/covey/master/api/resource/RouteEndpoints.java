package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.RouteView;
import dev.covey.master.command.Labels;
import dev.covey.master.command.vpn.ChangeRoute;
import dev.covey.master.command.vpn.CreateRoute;
import dev.covey.master.command.vpn.DeleteRoute;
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

    private final Desk desk;
    private final Lists lists;

    /** Creates the endpoints. */
    public RouteEndpoints(Desk desk, Lists lists) {
        this.desk = desk;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists routes, by name.", RouteView.class),
                        call -> lists.of(call, Kind.ROUTE)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG, "Creates a route.", CreateRouteRequest.class, RouteView.class),
                        this::create),
                Endpoint.reads(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a route.", RouteView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG, "Updates a route.", UpdateRouteRequest.class, RouteView.class),
                        this::change),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes a route. Its inbounds are kept, without a route."),
                        this::delete));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.ROUTE, call.variable("route")));
    }

    private Response create(Call call) {
        var body = call.body(CreateRouteRequest.class);
        String name = body.name();
        Optional<RouteSpec.Algorithm> algorithm = body.algorithm();
        return desk.make(
                call, new CreateRoute(name, algorithm.orElse(RouteSpec.Algorithm.LEAST_LOADED)));
    }

    private Response change(Call call) {
        var body = call.body(UpdateRouteRequest.class);
        ChangeRoute change =
                new ChangeRoute(
                        call.variable("route"),
                        call.ifMatch(),
                        body.name(),
                        body.algorithm(),
                        new Labels(body.labels()));
        return desk.change(call, change);
    }

    private Response delete(Call call) {
        String route = call.variable("route");
        if (!call.request().target().flag("plan")) {
            return desk.finish(call, new DeleteRoute(route, call.ifMatch()));
        }
        Reading reading = desk.reading(call);
        return reading.mark(
                Response.json(
                        new Plans(reading.resources(), desk.live())
                                .route(reading.resources().find(Type.ROUTE, route))));
    }

    /** The request to create one route. */
    record CreateRouteRequest(String name, Optional<RouteSpec.Algorithm> algorithm) {}

    /** The request to update the route. */
    record UpdateRouteRequest(
            Optional<String> name,
            Optional<RouteSpec.Algorithm> algorithm,
            Map<String, Optional<String>> labels) {}
}
