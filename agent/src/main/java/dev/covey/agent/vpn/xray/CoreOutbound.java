package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.egress.ChainPosition;
import dev.covey.agent.vpn.egress.TrafficClasses;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.wire.XrayOutbound;
import dev.covey.wire.v1.NextHopItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * An outbound of the VPN core, through which traffic leaves the core. Its tag is a hash of its settings, so inbounds
 * share equal outbounds, and a restarted agent recognises them. Removing an outbound leaves its connections open.
 * {@code toString} omits the settings.
 *
 * @param sourceAddress empty for the one that the kernel chooses
 * @param exit whether the core must check the destinations itself; see {@code go/xray/exits.go}
 */
record CoreOutbound(String protocol, Object settings, Object stream, String sourceAddress, boolean exit) {

    static final String TAG_PREFIX = "out/";

    private static final String IPPROTO_IP = "0";
    private static final String IP_TTL = "2";
    private static final String IPPROTO_IPV6 = "41";
    private static final String IPV6_UNICAST_HOPS = "16";

    CoreOutbound(String protocol, Object settings, Object stream) {
        this(protocol, settings, stream, "", false);
    }

    static CoreOutbound unfiltered(int idleSeconds) {
        return freedom(idleSeconds, Map.of());
    }

    /** For one of the {@link TrafficClasses}. */
    static CoreOutbound classified(int trafficClass, int idleSeconds) {
        return freedom(idleSeconds, Map.of("customSockopt", ttlOptions(trafficClass)));
    }

    /**
     * For TCP of users without an allow list. It resolves names to public addresses only, which still protects private
     * networks if another program removes the kernel filter.
     */
    static CoreOutbound internetTcp(int idleSeconds) {
        return freedom(
                idleSeconds,
                Map.of(
                        "customSockopt",
                        ttlOptions(TrafficClasses.INTERNET),
                        "domainStrategy",
                        "ForceIP",
                        "happyEyeballs",
                        Map.of("tryDelayMs", 250)));
    }

    /**
     * For nodes without the kernel filter. It resolves names to public addresses only, and sends a UDP session's
     * packets to the first destination, the only one that routing sees.
     */
    static CoreOutbound publicOnly(int idleSeconds) {
        return freedom(idleSeconds, Map.of("domainStrategy", "ForceIPv4v6", "dialerProxy", BaseConfig.DIALER));
    }

    /** To the next worker of a chain. Without its suffix, the flow would refuse QUIC. */
    static CoreOutbound toHop(NextHopItem hop, int idleSeconds) {
        InboundEndpoint to = new InboundEndpoint(
                        hop.getHost(), hop.getPort(), hop.getServerName(), hop.getPublicKey(), hop.getShortId())
                .withOptions(ChainPosition.options(hop));
        ObjectNode outbound =
                XrayOutbound.of(to, new VpnAccount(hop.getCredential(), VpnAccount.VISION + "-udp443", ""));
        outbound.withObject("/settings/vnext/0/users/0").put("level", idleSeconds);
        return new CoreOutbound("vless", outbound.path("settings"), outbound.path("streamSettings"));
    }

    String tag() {
        return TAG_PREFIX
                + (exit ? "exit/" : "")
                + Sha256Digests.hex(Json.text(tagged(""))).substring(0, 32);
    }

    Map<String, Object> tagged(String tag) {
        Map<String, Object> config =
                new TreeMap<>(Map.of("tag", tag, "protocol", protocol, "settings", settings, "streamSettings", stream));
        if (!sourceAddress.isEmpty()) {
            config.put("sendThrough", sourceAddress);
        }
        return config;
    }

    @Override
    public String toString() {
        return tag();
    }

    private static CoreOutbound freedom(int idleSeconds, Map<String, Object> socketOptions) {
        return new CoreOutbound("freedom", Map.of("userLevel", idleSeconds), Map.of("sockopt", socketOptions));
    }

    private static List<Object> ttlOptions(int ttl) {
        return List.of(
                option("", IPPROTO_IP, IP_TTL, ttl),
                option("tcp6", IPPROTO_IPV6, IPV6_UNICAST_HOPS, ttl),
                option("udp6", IPPROTO_IPV6, IPV6_UNICAST_HOPS, ttl));
    }

    private static Object option(String network, String level, String option, int value) {
        return Map.of(
                "network", network, "type", "int", "level", level, "opt", option, "value", Integer.toString(value));
    }
}
