package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.live.Streams;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.ClusterView;
import dev.covey.master.command.Labels;
import dev.covey.master.command.fleet.ChangeCluster;
import dev.covey.model.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for listing clusters and for reading, updating and watching this one. */
public final class ClusterEndpoints {

    private static final String TAG = "clusters";
    private static final String USUAL_KINDS = "clusters,nodes,inbounds,routes,operations,metrics";

    /** Kinds that only administrators may watch. */
    private static final List<Kind> ACCOUNTS = List.of(Kind.ADMIN, Kind.TOKEN, Kind.AUDIT);

    private final Desk desk;
    private final Lists lists;

    /** Creates the endpoints. */
    public ClusterEndpoints(Desk desk, Lists lists) {
        this.desk = desk;
        this.lists = lists;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        "/v1/clusters",
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists clusters.", ClusterView.class),
                        call -> lists.of(call, Kind.CLUSTER)),
                Endpoint.live(
                        SELF,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns this cluster.", ClusterView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        SELF,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Updates this cluster.",
                                UpdateOwnClusterRequest.class,
                                ClusterView.class),
                        this::change),
                Endpoint.live(
                        SELF + "/watch",
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Watches several resource kinds in one stream, for example"
                                        + " ?kinds=nodes,users,metrics.",
                                "text/event-stream"),
                        this::watch));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().needOwnCluster());
    }

    private Response change(Call call) {
        var body = call.body(UpdateOwnClusterRequest.class);
        ChangeCluster change =
                new ChangeCluster(
                        desk.reader().local().needOwnCluster().id(),
                        call.ifMatch(),
                        body.name(),
                        body.profileTitle(),
                        body.supportUrl(),
                        body.electionTimeoutMillis(),
                        new Labels(body.labels()));
        return desk.change(call, change);
    }

    private Response watch(Call call) {
        String words = call.request().target().parameter("kinds").orElse(USUAL_KINDS);
        boolean metrics = Arrays.asList(words.split(",")).contains("metrics");
        var kinds = Streams.kinds(words);
        if (!call.caller().isAdmin()) {
            kinds.removeIf(ACCOUNTS::contains);
        }
        return lists.watch(call, kinds, metrics, true);
    }

    /**
     * The request to update the own cluster.
     *
     * @param electionTimeoutMillis How long the active master may be silent before the others elect
     *     a new one: 500 to 30000.
     */
    record UpdateOwnClusterRequest(
            Optional<String> name,
            Optional<String> profileTitle,
            Optional<String> supportUrl,
            Optional<Long> electionTimeoutMillis,
            Map<String, Optional<String>> labels) {}
}
