package dev.covey.master.cluster.status;

import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.cluster.membership.connectivity.MemberProber;
import dev.covey.master.cluster.membership.connectivity.PortProbe;
import dev.covey.master.cluster.membership.connectivity.ProbeRound;
import dev.covey.master.cluster.membership.masters.MasterEndpoints;
import dev.covey.master.cluster.settings.ClusterView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.QuorumState;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code GET /v1/status}: cluster, quorum and nodes as this master sees them at one moment. It is never forwarded, so
 * it answers in time without quorum. Thread-safe.
 */
public final class StatusEndpoint {

    private static final int MAX_WAIT_MILLIS = 3000;
    private static final QueryParameter PROBE = QueryParameter.flag("probe", "Also tests the other members' ports.");
    private static final QueryParameter WAIT = QueryParameter.number(
            "waitMillis", "How long to wait for a quorum and the probes, from 200 to 3000. Default: 400.");

    private final CommandExecutor commandExecutor;
    private final MasterEndpoints masters;
    private final MemberProber prober;
    private final Clock clock;

    /** Probes other members when a request asks for that. */
    public StatusEndpoint(CommandExecutor commandExecutor, MasterEndpoints masters, MemberProber prober, Clock clock) {
        this.commandExecutor = commandExecutor;
        this.masters = masters;
        this.prober = prober;
        this.clock = clock;
    }

    /** Returns the endpoint. */
    public List<ApiEndpoint> endpoints() {
        String summary = "Returns the cluster, quorum and nodes as this master sees them.";
        return List.of(ApiEndpoint.reads(
                "/v1/status",
                AccessLevel.MEMBER,
                EndpointDoc.reads("system", summary, StatusView.class).with(PROBE, WAIT),
                this::show));
    }

    private ApiResponse show(ApiCall call) {
        Duration wait = waitOf(call);
        String self = commandExecutor.live().quorum().view().self();
        Optional<ProbeRound> probes = PROBE.isSet(call)
                ? Optional.of(prober.start(self, commandExecutor.reader().local(), wait))
                : Optional.empty();
        ReadResult readResult = commandExecutor.reader().within(wait);
        ObjectNode answer = Json.tree(document(readResult, probes));
        if (call.authenticatedCaller().isEmpty()
                && ForwardedHeaders.node(call.request(), readResult.resources())
                        .filter(node -> node.spec().master())
                        .isEmpty()) {
            redact(answer);
        }

        return readResult.mark(ApiResponse.json(answer));
    }

    private static Duration waitOf(ApiCall call) {
        String millis = WAIT.of(call).orElse("400");
        if (!millis.matches("[0-9]{1,9}")) {
            throw HttpErrors.malformed("malformed_parameter", "waitMillis must be a number of milliseconds.");
        }
        return Duration.ofMillis(Math.clamp(Long.parseLong(millis), 200, MAX_WAIT_MILLIS));
    }

    private StatusView document(ReadResult readResult, Optional<ProbeRound> probes) {
        Resources resources = readResult.resources();
        QuorumState quorum = new QuorumState(commandExecutor.live().quorum().view(), readResult.confirmed());
        ViewContext views = new ViewContext(resources, commandExecutor.live(), () -> quorum);
        var self = resources.needOwnCluster();
        var nodes = resources.view().ids(CoreKinds.NODE).stream()
                .flatMap(id -> views.orOmit(() -> resources.require(CoreKinds.NODE, id)))
                .sorted(Comparator.comparing(Resource::name))
                .flatMap(node -> views.orOmit(() -> NodeView.of(node, node.spec(), views)))
                .toList();
        return new StatusView(
                quorum.view().self(),
                quorum.ok()
                        && commandExecutor.live().leadership().leadershipState().isActive(),
                quorum.view().leader().orElse(""),
                ClusterView.of(self, self.spec(), views, Optional.empty()),
                masters.document(readResult, quorum),
                views.page(nodes, Optional.empty()),
                probes.stream()
                        .flatMap(round -> round.results().stream())
                        .map(probe -> new ProbeResult(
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
                            "slow",
                            "degraded",
                            "purposes",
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
            String knownLeader,
            ClusterView cluster,
            MasterEndpoints.MastersView masters,
            ResourceList<NodeView> nodes,
            List<ProbeResult> probes,
            long clockMillis) {}

    /** The result of connecting to another member's port. */
    record ProbeResult(String node, String host, int port, PortProbe.Result result) {}
}
