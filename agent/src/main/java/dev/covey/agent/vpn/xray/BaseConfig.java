package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.egress.SpecialNetworks;
import dev.covey.agent.vpn.egress.TrafficClasses;
import dev.covey.model.CidrBlock;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings that the core reads only when it starts. Inbounds, users and routing rules are set at run time. A
 * release that changes anything here disconnects every user once.
 */
final class BaseConfig {
    static final String API = "api";

    /** Outbound that closes the connection. It is the default, so a missing rule opens nothing. */
    static final String BLOCK = "block";

    /** Outbound that no filter applies to. */
    static final String DIRECT = "direct";

    /** Outbound that answers HTTP 403 itself, for reachability probes. */
    static final String PROBE = "probe";

    /**
     * Outbound for nodes without the kernel filter. It resolves names to public addresses only, and sends a UDP
     * session's packets to the first destination, the only one that routing sees.
     */
    static final String PUBLIC_ONLY = "public-only";

    /**
     * Outbound for TCP of users without an allow list. It resolves names to public addresses only, which still protects
     * private networks if another program removes the kernel filter.
     */
    static final String INTERNET_TCP = "internet-tcp";

    private static final String IPPROTO_IP = "0";
    private static final String IP_TTL = "2";
    private static final String IPPROTO_IPV6 = "41";
    private static final String IPV6_UNICAST_HOPS = "16";

    private BaseConfig() {}

    /** Returns the tag of the outbound for one of the {@link TrafficClasses}. */
    static String outbound(int trafficClass) {
        return "class-" + trafficClass;
    }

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

    private static Map<String, Object> policy() {
        Map<String, Object> user = Map.of("statsUserUplink", true, "statsUserDownlink", true, "statsUserOnline", true);
        return Map.of(
                "levels",
                Map.of("0", user),
                "system",
                Map.of("statsInboundUplink", true, "statsInboundDownlink", true));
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
        List<Object> outbounds = new ArrayList<>();
        outbounds.add(Map.of("tag", BLOCK, "protocol", "blackhole"));
        outbounds.add(
                Map.of("tag", PROBE, "protocol", "blackhole", "settings", Map.of("response", Map.of("type", "http"))));
        outbounds.add(freedom(DIRECT, Map.of()));
        outbounds.add(freedom(PUBLIC_ONLY, Map.of("domainStrategy", "ForceIPv4v6", "dialerProxy", DIRECT)));
        outbounds.add(classified(TrafficClasses.HANDSHAKE_ONLY));
        TrafficClasses.forUsers().forEach(each -> outbounds.add(classified(each)));
        outbounds.add(freedom(
                INTERNET_TCP,
                Map.of(
                        "customSockopt",
                        ttlOptions(TrafficClasses.INTERNET),
                        "domainStrategy",
                        "ForceIP",
                        "happyEyeballs",
                        Map.of("tryDelayMs", 250))));
        return outbounds;
    }

    private static Object classified(int ttl) {
        return freedom(outbound(ttl), Map.of("customSockopt", ttlOptions(ttl)));
    }

    private static List<Object> ttlOptions(int ttl) {
        return List.of(
                option("", IPPROTO_IP, IP_TTL, ttl),
                option("tcp6", IPPROTO_IPV6, IPV6_UNICAST_HOPS, ttl),
                option("udp6", IPPROTO_IPV6, IPV6_UNICAST_HOPS, ttl));
    }

    private static Object freedom(String tag, Map<String, Object> socketOptions) {
        return Map.of("tag", tag, "protocol", "freedom", "streamSettings", Map.of("sockopt", socketOptions));
    }

    private static Object option(String network, String level, String option, int value) {
        return Map.of(
                "network", network, "type", "int", "level", level, "opt", option, "value", Integer.toString(value));
    }
}
