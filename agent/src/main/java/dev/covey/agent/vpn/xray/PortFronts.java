package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The listeners without users that stand in front of inbounds on a shared port; see {@link PortLayout}. */
final class PortFronts {

    private static final String PREFIX = "front/";

    private PortFronts() {}

    /** Whether the tag is that of a front on this port. */
    static boolean holds(String tag, int port) {
        return tag.startsWith(PREFIX + port + "/");
    }

    /** Returns the tag of the listener that reads server names on a port. */
    static String splitterTag(int port) {
        return PREFIX + port + "/names";
    }

    static Map<String, Object> splitter(int port) {
        return Map.of(
                "tag",
                splitterTag(port),
                "listen",
                ListenerConfig.ANY_ADDRESS,
                "port",
                port,
                "protocol",
                "dokodemo-door",
                "settings",
                Map.of("address", LocalSite.HOST, "port", port, "network", "tcp"),
                "sniffing",
                Map.of("enabled", true, "destOverride", List.of("tls"), "routeOnly", true));
    }

    /** Returns the outbound from the splitter to a group. */
    static CoreOutbound toGroup(int port, PortLayout.Group group) {
        return new CoreOutbound(
                "freedom", Map.of("redirect", group.address() + ":" + port, "proxyProtocol", 2), Map.of());
    }

    /** Returns the listener that makes the handshake for a group, with a tag that changes with its settings. */
    static Map<String, Object> terminator(InboundConfig placed, String target) {
        Map<String, Object> listener = ListenerConfig.front(placed, target);
        listener.put("tag", PREFIX + placed.port() + "/" + Sha256Digests.hex(Json.text(listener)));
        return listener;
    }

    /** Opens the wanted fronts, then closes all others. Their connections stay open. */
    static void sync(CoreApi api, ConfigCompiler compiler, List<Map<String, Object>> wanted) throws DriverException {
        Set<String> others = api.tags();
        for (Map<String, Object> listener : wanted) {
            if (!others.remove(String.valueOf(listener.get("tag")))) {
                api.addInbound(compiler.listener(listener), Map.of());
            }
        }
        for (String tag : others) {
            if (tag.startsWith(PREFIX)) {
                api.removeInbound(tag);
            }
        }
    }
}
