package dev.covey.node.worker;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.MachineUsage;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.model.json.Json;
import dev.covey.node.agent.AgentComponent;
import dev.covey.node.context.NodeContext;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves {@code /healthz}, {@code /readyz} and {@code /metrics} to local programs on a node that is not a master. The
 * endpoints use HTTPS on loopback, on the port where a master has its API, so that the same health check works on every
 * node. Safe from any thread.
 */
final class WorkerHealthEndpoints {

    private final AgentComponent agent;
    private final String node;
    private final String role;

    WorkerHealthEndpoints(NodeContext context, AgentComponent agent) {
        this.agent = agent;
        this.node = context.node().name();
        this.role = context.node().witness() ? "witness" : "worker";
    }

    ApiResponse answer(ApiRequest request) {
        return switch (request.target().path()) {
            case "/healthz" -> ApiResponse.json(Json.object().put("status", "ok"));
            case "/readyz" -> ready(request);
            case "/metrics" -> ApiResponse.of(200, MetricsPage.CONTENT_TYPE, metrics());
            default -> ApiResponse.bare(404);
        };
    }

    /** Always fails with {@code active=true}, since this node is not the active master. */
    private ApiResponse ready(ApiRequest request) {
        boolean ready = agent.ready();
        boolean wrong = request.target().parameter("active").equals(Optional.of("true"));
        ObjectNode body = Json.object().put("role", role).put("active", agent.master());
        body.put("why", ready ? "" : agent.notReadyReason());
        return ApiResponse.json(ready && !wrong ? 200 : 503, body);
    }

    private byte[] metrics() {
        var now = agent.metrics();
        MetricsPage page = new MetricsPage();
        page.flag("covey_agent_ready", "Whether the node is ready, as /readyz says.", agent.ready(), "node", node);
        page.flag("covey_agent_vpn_core_up", "Whether the node's VPN core serves.", agent.serves(), "node", node);
        new MachineUsage(
                        now.getCpu(),
                        now.getMemoryUsedBytes(),
                        now.getMemoryTotalBytes(),
                        now.getDiskUsedBytes(),
                        now.getDiskTotalBytes())
                .addTo(page, node);
        return page.render();
    }
}
