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
 * Renders a subscription as a Mihomo configuration. It is JSON, of which YAML 1.2 is a superset (yaml.org, 1.2), so no
 * second way of quoting names can go wrong.
 */
final class MihomoFormatter {

    private static final int MIXED_PORT = 7890;
    private static final String TEST = "https://www.gstatic.com/generate_204";
    private static final int TEST_SECONDS = 600;

    private MihomoFormatter() {}

    static byte[] document(List<ProfileEntry> entries) {
        ObjectNode config = Json.object().put("mixed-port", MIXED_PORT).put("mode", "rule");
        ArrayNode proxies = config.putArray("proxies");
        entries.forEach(entry -> proxy(proxies.addObject().put("name", entry.name()), entry));
        groups(config.putArray("proxy-groups"), entries);
        boolean works = entries.getFirst() instanceof Server;
        config.putArray("rules").add(works ? "MATCH," + UniqueEntryNames.CHOICE : "MATCH,REJECT");
        return Json.bytes(config);
    }

    private static void groups(ArrayNode groups, List<ProfileEntry> entries) {
        ObjectNode choice =
                groups.addObject().put("name", UniqueEntryNames.CHOICE).put("type", "select");
        ArrayNode choices = choice.putArray("proxies");
        if (entries.getFirst() instanceof Server) {
            choices.add(UniqueEntryNames.FASTEST);
            ObjectNode fastest =
                    groups.addObject().put("name", UniqueEntryNames.FASTEST).put("type", "url-test");
            fastest.put("url", TEST).put("interval", TEST_SECONDS);
            ArrayNode tested = fastest.putArray("proxies");
            entries.forEach(entry -> tested.add(entry.name()));
        }
        entries.forEach(entry -> choices.add(entry.name()));
    }

    private static void proxy(ObjectNode proxy, ProfileEntry entry) {
        switch (entry) {
            case Server server -> server(proxy, server);
            case Notice _ ->
                proxy.put("type", "socks5").put("server", "127.0.0.1").put("port", 1);
        }
    }

    private static void server(ObjectNode proxy, Server server) {
        InboundEndpoint endpoint = server.target();
        proxy.put("type", "vless")
                .put("server", endpoint.host())
                .put("port", endpoint.port())
                .put("uuid", server.credential())
                .put("udp", true)
                .put("network", "tcp")
                .put("flow", InboundEndpoint.FLOW)
                .put("tls", true)
                .put("servername", endpoint.serverName())
                .put("client-fingerprint", InboundEndpoint.FINGERPRINT);
        proxy.putObject("reality-opts").put("public-key", endpoint.publicKey()).put("short-id", endpoint.shortId());
    }
}
