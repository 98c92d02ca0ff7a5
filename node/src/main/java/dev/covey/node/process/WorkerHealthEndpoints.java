package dev.covey.node.process;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.json.Json;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What programs on this machine may ask a node that is no master: {@code /healthz}, {@code /readyz} and
 * {@code /metrics}, by HTTPS on loopback, on the port where a master has its API; so one check fits every node. Safe
 * from any thread.
 */
final class WorkerHealthEndpoints {

    private final AgentComponent agent;
    private final String node;
    private final String role;

    WorkerHealthEndpoints(NodeContext context, AgentComponent agent) {
        this.agent = agent;
        this.node = context.node().name().replace("\\", "\\\\").replace("\"", "\\\"");
        this.role = context.node().witness() ? "witness" : "worker";
    }

    ApiResponse answer(ApiRequest request) {
        return switch (request.target().path()) {
            case "/healthz" -> ApiResponse.json(Json.object().put("status", "ok"));
            case "/readyz" -> ready(request);
            case "/metrics" -> ApiResponse.of(200, "text/plain; version=0.0.4; charset=utf-8", Json.utf8(metrics()));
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

    private String metrics() {
        var now = agent.metrics();
        long users =
                now.getOnlineList().stream().mapToLong(each -> each.getUsers()).sum();
        Runtime java = Runtime.getRuntime();
        StringBuilder text = new StringBuilder();
        figure(text, "covey_ready", agent.ready() ? 1 : 0);
        figure(text, "covey_core_up", agent.serves() ? 1 : 0);
        figure(text, "covey_node_cpu", now.getCpu());
        figure(text, "covey_node_online", (double) users);
        figure(text, "covey_node_bytes_per_second", (double) (now.getRxBytesPerSecond() + now.getTxBytesPerSecond()));
        figure(text, "covey_node_memory_used_bytes", (double) now.getMemoryUsedBytes());
        figure(text, "covey_node_disk_used_bytes", (double) now.getDiskUsedBytes());
        figure(text, "covey_java_heap_used_bytes", (double) (java.totalMemory() - java.freeMemory()));
        return text.toString();
    }

    private void figure(StringBuilder text, String name, double value) {
        text.append("# TYPE %s gauge\n%s{node=\"%s\"} %s\n".formatted(name, name, node, value));
    }
}
