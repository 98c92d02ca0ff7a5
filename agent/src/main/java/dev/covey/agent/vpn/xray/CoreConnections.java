package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.process.ControlSocket;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Lists, limits and closes users' connections, which the core tracks for all protocols. {@code go/xray/agent.go}
 * defines the messages. Blocking and thread-safe.
 */
record CoreConnections(CoreHome home) {
    private static final int REVISION = 2;

    /** Returns the clients that have had a connection in the last ten seconds, and how long each has been idle. */
    Map<CoreClient, Duration> clients() throws DriverException {
        Map<CoreClient, Duration> clients = new HashMap<>();
        for (JsonNode each : ask(Map.of("action", "list")).path("clients")) {
            CoreClient.parse(each)
                    .ifPresent(client -> clients.put(
                            client, Duration.ofMillis(each.path("idleMillis").asLong(0))));
        }
        return clients;
    }

    /** Closes the connections of one client. The client can connect again. */
    void close(CoreClient client) throws DriverException {
        ask(Map.of("action", "closeClient", "client", client.toJson()));
    }

    /** Closes every connection whose inbound, user or credential the core no longer has. */
    void closeUnauthorized() throws DriverException {
        ask(Map.of("action", "closeUnauthorized"));
    }

    /** Returns whether the core has all that this agent may need. That of 0.1.0 does not. */
    boolean isCurrent() throws DriverException {
        return ask(Map.of("action", "list")).path("revision").asInt(0) >= REVISION;
    }

    /** Sets the memory that the core may use, from which it derives its number of connections. */
    void setMemory(long bytes) throws DriverException {
        ask(Map.of("action", "setMemory", "bytes", bytes));
    }

    CoreLoad load() throws DriverException {
        JsonNode answer = ask(Map.of("action", "top"));
        return new CoreLoad(
                answer.path("capacity").asLong(0),
                answer.path("holdings")
                        .valueStream()
                        .map(each -> new CoreLoad.Holding(
                                CoreAlerts.client(each),
                                each.path("connections").asInt(0)))
                        .toList());
    }

    void clearSpeedLimits() throws DriverException {
        ask(Map.of("action", "clearSpeedLimits"));
    }

    /** Sets megabits per second by user number; 0 lifts a limit. */
    void setSpeedLimits(Map<Long, Integer> megabits) throws DriverException {
        ask(Map.of("action", "setSpeedLimits", "megabits", megabits));
    }

    void configureExits(Map<String, ?> policy) throws DriverException {
        ask(Map.of("action", "configureExits", "exits", policy));
    }

    /** Returns why a URL does not answer through the outbound with this tag within five seconds, if it does not. */
    Optional<String> probeExit(String tag, String url) throws DriverException {
        return Optional.of(ask(Map.of("action", "probeExit", "outbound", tag, "url", url))
                        .path("failure")
                        .asString(""))
                .filter(why -> !why.isEmpty());
    }

    private JsonNode ask(Map<String, ?> request) throws DriverException {
        try {
            return Json.readObject(Json.utf8(new ControlSocket(home.control()).ask(Json.text(request))));
        } catch (IOException | ProblemException e) {
            throw new DriverException("The VPN core did not answer about its connections: " + e.getMessage(), e);
        }
    }
}
