package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.LoadBalancerView;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import java.util.List;

/**
 * Read-only REST endpoints for load balancers, which are created and deleted with their elastic
 * clusters.
 */
public final class LoadBalancerEndpoints {

    private static final String TAG = "instances";
    private static final String ALL = SELF + "/loadbalancers";

    private final Desk desk;
    private final Lists lists;

    /** Creates the endpoints. */
    public LoadBalancerEndpoints(Desk desk, Lists lists) {
        this.desk = desk;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists load balancers.", LoadBalancerView.class),
                        call -> lists.of(call, Kind.LOAD_BALANCER)),
                Endpoint.reads(
                        ALL + "/{balancer}",
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a load balancer.", LoadBalancerView.class),
                        this::get));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(
                reading, reading.resources().require(Type.LOAD_BALANCER, call.variable("balancer")));
    }
}
