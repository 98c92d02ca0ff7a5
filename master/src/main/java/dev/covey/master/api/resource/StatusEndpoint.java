package dev.covey.master.api.resource;

import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.QuorumState;
import dev.covey.master.api.shape.Shapes;
import dev.covey.master.connectivity.MemberProber;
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
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code GET /v1/status}: cluster, quorum and nodes as this master sees them at one moment. It is
 * never forwarded, so it answers in time without quorum. Safe from any thread.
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

    /** The endpoint. */
    public List<Endpoint> endpoints() {
        String summary =
                "Returns the cluster, quorum and nodes as this master sees them. ?probe=true tests"
                        + " the other members' ports; ?waitMillis=400 limits the wait.";
        return List.of(
                Endpoint.reads(
                        "/v1/status",
                        Access.MEMBER,
                        Doc.reads("system", summary, "Status"),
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
        ObjectNode answer = document(reading);
        if (call.known().isEmpty()
                && Forwarded.node(call.request(), reading.resources())
                        .filter(node -> node.spec().master())
                        .isEmpty()) {
            redact(answer);
        }
        ArrayNode results = answer.putArray("probes");
        probes.ifPresent(round -> round.results().forEach(probe -> results.add(probe.toJson())));
        answer.put("clockMillis", clock.millis());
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

    private ObjectNode document(Reading reading) {
        Resources resources = reading.resources();
        QuorumState quorum = new QuorumState(desk.live().quorum().view(), reading.confirmed());
        Shapes shapes = new Shapes(resources, desk.live(), () -> quorum);
        ObjectNode answer = Json.object();
        answer.put("node", quorum.view().self());
        answer.put("active", quorum.ok() && desk.live().leadership().standing().isActive());
        answer.put("believedLeader", quorum.view().leader().orElse(""));
        answer.set("cluster", shapes.of(ClusterEndpoints.self(resources)));
        answer.set("masters", masters.document(reading, quorum));
        ObjectNode nodes = answer.putObject("nodes");
        ArrayNode items = nodes.putArray("items");
        resources.list(Type.NODE).stream()
                .sorted(Comparator.comparing(Resource::name))
                .forEach(node -> items.add(shapes.of(node)));
        nodes.put("revision", resources.view().revision());
        return answer;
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
}
