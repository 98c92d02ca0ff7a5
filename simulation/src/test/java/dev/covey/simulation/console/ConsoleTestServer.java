package dev.covey.simulation.console;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves many independent clusters on one port. The cookie {@code covey_cluster} names the cluster of a request.
 * {@code POST /test/ACTION} controls that cluster; every other request goes to its API. Thread-safe.
 */
public final class ConsoleTestServer {

    private static final String CONTROL = "/test/";

    private final Map<String, ServedCluster> clusters = new ConcurrentHashMap<>();

    private ConsoleTestServer() {}

    /** Prints the port, and serves until standard input ends, so that it never outlives its parent. */
    public static void main(String[] arguments) throws IOException {
        var listen = new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.empty(), HttpLimits.PUBLIC);
        try (TaskRunner tasks = new TaskRunner("test-server");
                var server = EmbeddedHttpServer.start(listen, new ConsoleTestServer()::answer, Clock.system(), tasks)) {
            System.out.println("port " + server.port());
            long _ = System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private ApiResponse answer(ApiRequest request) {
        String name = request.cookie("covey_cluster").orElse("");
        String path = request.target().path();
        try {
            if (!path.startsWith(CONTROL)) {
                return cluster(name).answer(request);
            }
            request.markAuthenticated();
            return ApiResponse.json(control(name, path.substring(CONTROL.length()), request.json()));
        } catch (RuntimeException | AssertionError e) {
            return ApiResponse.json(500, Map.of("detail", e + " at " + List.of(e.getStackTrace())));
        }
    }

    private Object control(String name, String action, ObjectNode body) {
        switch (action) {
            case "create" -> clusters.put(name, new ServedCluster(Json.read(body, ServedCluster.Setup.class)));
            case "advance" ->
                cluster(name).advance(Duration.ofMillis(body.path("millis").asLong()));
            case "load" -> cluster(name).load(Json.read(body, ServedCluster.NodeLoad.class));
            case "unreachable" ->
                cluster(name).markUnreachable(body.path("inbound").asString());
            case "prepare-master" ->
                cluster(name).prepareMaster(body.path("node").asString());
            case "take-errors" -> {
                return cluster(name).broken();
            }
            case "pace" -> cluster(name).pace(body.path("on").asBoolean());
            case "play" -> body.path("lines").forEach(line -> cluster(name).play(line.asString()));
            case "cut-streams" -> cluster(name).streams().cutAll();
            case "close-stream" -> cluster(name).streams().cut(body.path("id").asString());
            case "guests" -> {
                return cluster(name).guests().control(body);
            }
            case "lower-feature-level" -> cluster(name).lowerFeatureLevel();
            case "damage" -> {
                return Map.of("content", cluster(name).damage(body.path("row").asString()));
            }
            case "join" -> {
                return Map.of("result", cluster(name).join(Json.read(body, JoiningMachines.Machine.class)));
            }
            case "delete" -> {
                try (ServedCluster cluster = cluster(name)) {
                    clusters.remove(name);
                    return Map.of("broken", cluster.broken());
                }
            }
            default -> throw new IllegalArgumentException("There is no control " + action + ".");
        }
        return Map.of(
                "streams", action.equals("advance") ? cluster(name).streams().drain() : List.of());
    }

    private ServedCluster cluster(String name) {
        return Optional.ofNullable(clusters.get(name))
                .orElseThrow(
                        () -> new IllegalArgumentException("There is no cluster '" + name + "'. Create it first."));
    }
}
