package dev.covey.master.api.resource;

import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.ResourceList;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.ClusterView;
import dev.covey.master.api.shape.NodeView;
import dev.covey.master.api.shape.QuorumState;
import dev.covey.master.api.shape.ViewContext;
import dev.covey.master.connectivity.MemberProber;
import dev.covey.master.connectivity.PortProbe;
import dev.covey.master.connectivity.ProbeRound;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code GET /v1/status}: cluster, quorum and nodes as this master sees them at one moment. It is
 * never forwarded, so it answers in time without quorum. Thread-safe.
 */
public final class StatusEndpoint {

    private static final int LONGEST_WAIT_MILLIS = 3000;

    private final Desk desk;
    private final MasterEndpoints masters;
    private final MemberProber prober;
    private final Clock clock;

    /** Probes other members on the executor when a request asks for that. */
    public StatusEndpoint(Desk desk, MasterEndpoints masters, Executor executor, Clock clock) {
        this.desk = desk;
        this.masters = masters;
        this.prober = new MemberProber(executor, clock);
        this.clock = clock;
    }

    /** Returns the endpoint. */
    public List<Endpoint> endpoints() {
        String summary =
                "Returns the cluster, quorum and nodes as this master sees them. ?probe=true tests"
                        + " the other members' ports; ?waitMillis=400 limits the wait.";
        return List.of(
                Endpoint.reads(
                        "/v1/status",
                        Access.MEMBER,
                        Doc.reads("system", summary, StatusView.class),
                        this::show));
    }

    private Response show(Call call) {
        Duration wait = waitOf(call);
        String self = desk.live().quorum().view().self();
        Optional<ProbeRound> probes =
                call.request().target().flag("probe")
                        ? Optional.of(prober.start(self, desk.reader().local(), wait))
                        : Optional.empty();
        Reading reading = desk.reader().within(wait);
        ObjectNode answer = Json.tree(document(reading, probes));
        if (call.known().isEmpty()
                && Forwarded.node(call.request(), reading.resources())
                        .filter(node -> node.spec().master())
                        .isEmpty()) {
            redact(answer);
        }

        return reading.mark(Response.json(answer));
    }

    private static Duration waitOf(Call call) {
        String millis = call.request().target().parameter("waitMillis").orElse("400");
        if (!millis.matches("[0-9]{1,9}")) {
            throw Refusals.malformed(
                    "malformed_parameter", "Expected waitMillis to be a number of milliseconds.");
        }
        return Duration.ofMillis(Math.clamp(Long.parseLong(millis), 200, LONGEST_WAIT_MILLIS));
    }

    private StatusView document(Reading reading, Optional<ProbeRound> probes) {
        Resources resources = reading.resources();
        QuorumState quorum = new QuorumState(desk.live().quorum().view(), reading.confirmed());
        ViewContext views = new ViewContext(resources, desk.live(), () -> quorum);
        var self = resources.needOwnCluster();
        var nodes =
                resources.list(Type.NODE).stream()
                        .sorted(Comparator.comparing(Resource::name))
                        .map(node -> NodeView.of(node, node.spec(), views))
                        .toList();
        return new StatusView(
                quorum.view().self(),
                quorum.ok() && desk.live().leadership().leadershipState().isActive(),
                quorum.view().leader().orElse(""),
                ClusterView.of(self, self.spec(), views, Optional.empty()),
                masters.document(reading, quorum),
                new ResourceList<>(nodes, resources.view().revision()),
                probes.stream()
                        .flatMap(round -> round.results().stream())
                        .map(
                                probe ->
                                        new ProbeResult(
                                                probe.node(),
                                                probe.address().host(),
                                                probe.address().port(),
                                                probe.result()))
                        .toList(),
                clock.millis());
    }

    /** A worker or witness gets only the fields that the commands need; a new field stays out. */
    private static void redact(ObjectNode answer) {
        answer.withObjectProperty("cluster").retain("id", "name", "status", "counts");
        for (JsonNode node : answer.at("/nodes/items")) {
            ((ObjectNode) node)
                    .retain(
                            "id",
                            "name",
                            "roles",
                            "zone",
                            "links",
                            "ports",
                            "publicAddress",
                            "availability",
                            "status",
                            "active",
                            "voter",
                            "live",
                            "trafficBytes");
            if (node.path("live") instanceof ObjectNode live) {
                live.retain("cpu", "memoryUsedBytes", "online");
            }
        }
    }

    /** One master's view of the cluster. Workers and witnesses get only some fields. */
    record StatusView(
            String node,
            boolean active,
            String believedLeader,
            ClusterView cluster,
            MasterEndpoints.MastersView masters,
            ResourceList<NodeView> nodes,
            List<ProbeResult> probes,
            long clockMillis) {}

    /** The result of connecting to another member's port. */
    record ProbeResult(String node, String host, int port, PortProbe.Result result) {}
}
