package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.egress.TrafficClasses;
import dev.covey.model.json.Json;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.model.vpn.IdleTimeouts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings that the core reads only when it starts. Inbounds, users, their outbounds and routing rules are set at
 * run time. A release that changes anything here disconnects every user once.
 */
final class BaseConfig {
    static final String API = "api";

    /** Outbound that closes the connection. It is the default, so a missing rule opens nothing. */
    static final String BLOCK = "block";

    /** Outbound that no filter applies to. */
    static final String DIRECT = "direct";

    /** Outbound that answers HTTP 403 itself, for reachability probes. */
    static final String PROBE = "probe";

    /** Like {@link #DIRECT}, for another outbound that connects through it and has its own idle time-out. */
    static final String DIALER = "dialer";

    /** Outbound of the class {@link TrafficClasses#HANDSHAKE_ONLY}. */
    static final String HANDSHAKE_ONLY = "handshake-only";

    private BaseConfig() {}

    static byte[] json() {
        Map<String, Object> resolver = Map.of(
                "address",
                "localhost",
                "unexpectedIPs",
                SpecialNetworks.ALL.stream().map(CidrBlock::toString).toList());
        Map<String, Object> apiRule = Map.of("inboundTag", List.of(API), "outboundTag", API);
        return Json.bytes(Map.of(
                "log", Map.of("access", "none", "loglevel", "error"),
                "api", Map.of("tag", API, "services", List.of("HandlerService", "StatsService", "RoutingService")),
                "stats", Map.of(),
                "policy", policy(),
                "dns", Map.of("servers", List.of(resolver)),
                "inbounds", List.of(apiInbound()),
                "outbounds", outbounds(),
                "routing", Map.of("rules", List.of(apiRule))));
    }

    /**
     * Users are on level 0, which has the longest time-out. Their outbounds are on the level that is numbered after
     * theirs. The core looks for traffic once in each {@code connIdle}, so it closes a connection after up to twice
     * that.
     */
    private static Map<String, Object> policy() {
        Map<String, Object> levels = new TreeMap<>();
        levels.put("0", Map.of("statsUserUplink", true, "statsUserDownlink", true, "connIdle", IdleTimeouts.MAX / 2));

        IdleTimeouts.all().forEach(seconds -> levels.put(Integer.toString(seconds), Map.of("connIdle", seconds / 2)));
        return Map.of("levels", levels, "system", Map.of("statsInboundUplink", true, "statsInboundDownlink", true));
    }

    private static Map<String, Object> apiInbound() {
        return Map.of(
                "tag",
                API,
                "listen",
                CoreHome.API_IN_CORE + ",0600",
                "protocol",
                "dokodemo-door",
                "settings",
                Map.of("address", "127.0.0.1", "port", 1, "network", "unix"));
    }

    private static List<Object> outbounds() {
        return List.of(
                Map.of("tag", BLOCK, "protocol", "blackhole"),
                Map.of("tag", PROBE, "protocol", "blackhole", "settings", Map.of("response", Map.of("type", "http"))),
                Map.of("tag", DIALER, "protocol", "freedom"),
                CoreOutbound.unfiltered(IdleTimeouts.DEFAULT).tagged(DIRECT),
                CoreOutbound.classified(TrafficClasses.HANDSHAKE_ONLY, IdleTimeouts.DEFAULT)
                        .tagged(HANDSHAKE_ONLY));
    }
}
