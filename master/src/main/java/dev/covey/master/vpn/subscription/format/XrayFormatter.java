package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.subscription.profile.InboundEndpoint;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import dev.covey.model.json.Json;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a subscription as an array of Xray configurations, one per entry, named in {@code remarks}. Each listens on
 * 127.0.0.1:10808 for SOCKS and HTTP and sends all traffic to its server.
 */
final class XrayFormatter {

    private static final int SOCKS_PORT = 10808;

    private XrayFormatter() {}

    static byte[] array(List<ProfileEntry> entries) {
        return Json.bytes(entries.stream().map(XrayFormatter::config).toList());
    }

    private static ObjectNode config(ProfileEntry entry) {
        ObjectNode config = Json.object().put("remarks", entry.name());
        config.putObject("log").put("loglevel", "warning");
        ObjectNode socks = config.putArray("inbounds").addObject();
        socks.put("tag", "socks")
                .put("listen", "127.0.0.1")
                .put("port", SOCKS_PORT)
                .put("protocol", "socks");
        socks.putObject("settings").put("auth", "noauth").put("udp", true);
        ArrayNode outbounds = config.putArray("outbounds");
        outbound(outbounds.addObject().put("tag", "proxy"), entry);
        outbounds.addObject().put("tag", UniqueEntryNames.DIRECT).put("protocol", "freedom");
        return config;
    }

    private static void outbound(ObjectNode outbound, ProfileEntry entry) {
        switch (entry) {
            case Server server -> server(outbound, server);
            case Notice _ -> outbound.put("protocol", "blackhole");
        }
    }

    private static void server(ObjectNode outbound, Server server) {
        InboundEndpoint endpoint = server.target();
        ObjectNode next = outbound.put("protocol", "vless")
                .putObject("settings")
                .putArray("vnext")
                .addObject()
                .put("address", endpoint.host())
                .put("port", endpoint.port());
        next.putArray("users")
                .addObject()
                .put("id", server.credential())
                .put("encryption", "none")
                .put("flow", InboundEndpoint.FLOW);
        outbound.putObject("streamSettings")
                .put("network", "tcp")
                .put("security", "reality")
                .putObject("realitySettings")
                .put("serverName", endpoint.serverName())
                .put("fingerprint", InboundEndpoint.FINGERPRINT)
                .put("publicKey", endpoint.publicKey())
                .put("shortId", endpoint.shortId());
    }
}
