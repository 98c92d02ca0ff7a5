package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.split.SplitRules;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.HelloFragments;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.wire.XrayOutbound;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a subscription as an array of Xray configurations, one per entry or group, named in {@code remarks}. Each
 * listens on 127.0.0.1:10808 for SOCKS and HTTP.
 */
final class XrayFormatter {

    private static final int SOCKS_PORT = 10808;

    /** Xray multiplies a delay by the square root of the cost. */
    private static final int FALLBACK_COST = 10_000;

    private XrayFormatter() {}

    static byte[] array(List<ProfileEntry> entries, SplitRouting split) {
        int room = SplitRouting.MAX_PROFILE_BYTES;
        Map<String, List<Server>> groups = FallbackGroups.of(entries);
        List<ObjectNode> configs = new ArrayList<>();
        for (ProfileEntry entry : entries) {
            List<Server> group =
                    entry instanceof Server server ? groups.getOrDefault(server.group(), List.of()) : List.of();
            if (group.isEmpty() || group.getFirst().equals(entry)) {
                ObjectNode config = config(entry);
                addFallbacks(config, group);
                if (entry instanceof Server server) {
                    SplitRules rules = split.rulesFor(
                            (group.isEmpty() ? List.of(server) : group)
                                    .stream().map(Server::name).toList(),
                            room);
                    // Domains are written twice, for traffic and for DNS.
                    room -= rules.listed().bytes() + rules.listed().domains().length();
                    XrayRouting.add(
                            config,
                            rules,
                            group.isEmpty()
                                    ? Json.object().put("outboundTag", "proxy")
                                    : Json.object().put("balancerTag", "ways"));
                }
                // v2rayNG ignores a configuration without this key.
                config.withObjectProperty("routing");
                configs.add(config);
            }
        }
        return Json.bytes(configs);
    }

    /**
     * The balancer takes the working server entry with the least weighted delay. It uses the first entry until it has
     * measurements.
     */
    private static void addFallbacks(ObjectNode config, List<Server> group) {
        if (group.isEmpty()) {
            return;
        }
        config.put("remarks", group.getFirst().group());
        for (int i = 1; i < group.size(); i++) {
            insertOutbound(config.withArray("outbounds"), i, group.get(i));
        }
        config.putObject("observatory")
                .put("probeUrl", FallbackGroups.TEST_URL)
                .put("probeInterval", FallbackGroups.TEST_SECONDS + "s")
                .put("enableConcurrency", true)
                .putArray("subjectSelector")
                .add("proxy");
        ObjectNode routing = config.putObject("routing");
        ObjectNode balancer =
                routing.putArray("balancers").addObject().put("tag", "ways").put("fallbackTag", "proxy");
        balancer.putArray("selector").add("proxy");
        balancer.putObject("strategy")
                .put("type", "leastLoad")
                .putObject("settings")
                .putArray("costs")
                .addObject()
                .put("match", "proxy-")
                .put("value", FALLBACK_COST);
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
        insertOutbound(outbounds, 0, entry);
        outbounds.addObject().put("tag", UniqueEntryNames.DIRECT).put("protocol", "freedom");
        return config;
    }

    private static void insertOutbound(ArrayNode outbounds, int index, ProfileEntry entry) {
        ObjectNode outbound = outbounds.insertObject(index).put("tag", index == 0 ? "proxy" : "proxy-" + index);
        switch (entry) {
            case Server server -> {
                outbound.setAll(XrayOutbound.of(server.target(), server.account()));
                server.target().options().fragmentation().ifPresent(pieces -> {
                    if (server.target().stack().overTcp(ProtocolStack.Protocol.VLESS)) {
                        mask(outbound, pieces);
                        return;
                    }
                    outbound.withObject("/streamSettings/sockopt").put("dialerProxy", "fragment-" + index);
                    fragmenter(outbounds.addObject().put("tag", "fragment-" + index), pieces);
                });
            }
            case Notice _ -> outbound.put("protocol", "blackhole");
        }
    }

    /** With the flow Vision, a second outbound corrupts downloads on Linux and Android, where Xray uses splice(2). */
    private static void mask(ObjectNode outbound, HelloFragments pieces) {
        outbound.withArray("/streamSettings/finalmask/tcp")
                .addObject()
                .put("type", "fragment")
                .putObject("settings")
                .put("packets", pieces.packets())
                .put("length", pieces.bytes().toString())
                .put("delay", pieces.delayMillis().toString());
    }

    /** Unlike the newer setting finalmask, a second outbound works in all versions of Xray that apps have. */
    private static void fragmenter(ObjectNode outbound, HelloFragments pieces) {
        outbound.put("protocol", "freedom")
                .withObject("/settings/fragment")
                .put("packets", pieces.packets())
                .put("length", pieces.bytes().toString())
                .put("interval", pieces.delayMillis().toString());
    }
}
