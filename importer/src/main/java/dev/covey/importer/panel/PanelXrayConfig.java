package dev.covey.importer.panel;

import dev.covey.importer.database.SourceRow;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A panel's Xray configuration. */
record PanelXrayConfig(JsonNode root) {
    /** Returns the inbounds that take users, named by their tags. */
    List<PanelInbound> inbounds(Predicate<String> used, Function<String, Stream<SourceRow>> hosts) {
        List<PanelInbound> inbounds = new ArrayList<>();
        for (JsonNode inbound : root.path("inbounds")) {
            String tag = inbound.path("tag").asString("");
            if (used.test(tag) && !tag.isEmpty()) {
                inbounds.add(new PanelInbound(
                        tag,
                        tag,
                        asSeenByClients(inbound),
                        hosts.apply(tag)
                                .flatMap(row -> PanelHost.of(row, row.text("remark"), inbounds.size()))
                                .toList(),
                        blocksTorrents()));
            }
        }
        return inbounds;
    }

    /** An inbound that is another one's fallback has the port and the TLS of that one. */
    JsonNode asSeenByClients(JsonNode inbound) {
        for (JsonNode front : root.path("inbounds")) {
            if (front.at("/settings/fallbacks").valueStream().anyMatch(fallback -> leadsTo(fallback, inbound))) {
                ObjectNode seen =
                        Json.tree(inbound).set("port", front.path("port")).without("listen");
                for (String field : List.of("security", "tlsSettings", "realitySettings")) {
                    seen.withObjectProperty("streamSettings")
                            .set(field, front.path("streamSettings").path(field));
                }
                return seen;
            }
        }
        return inbound;
    }

    private static boolean leadsTo(JsonNode fallback, JsonNode inbound) {
        String target = fallback.path("dest").asString("").replaceFirst("^(127\\.0\\.0\\.1|localhost):", "");
        return !target.isEmpty()
                && (target.equals(inbound.path("port").asString(""))
                        || target.equals(inbound.path("listen").asString("").replaceFirst(",.*", "")));
    }

    boolean blocksTorrents() {
        return root.at("/routing/rules").valueStream().anyMatch(this::blocksTorrents);
    }

    private boolean blocksTorrents(JsonNode rule) {
        return rule.path("protocol").toString().contains("bittorrent")
                && root.path("outbounds")
                        .valueStream()
                        .filter(outbound -> outbound.path("tag").equals(rule.path("outboundTag")))
                        .anyMatch(outbound ->
                                outbound.path("protocol").asString("").equals("blackhole"));
    }

    /** Notes the routing that goes beyond what Covey does by itself. */
    List<ImportNote> notes() {
        boolean plain = root.at("/routing/rules")
                        .valueStream()
                        .allMatch(rule -> blocksTorrents(rule)
                                || rule.path("ip").toString().equals("[\"geoip:private\"]")
                                || rule.path("outboundTag").asString("").equalsIgnoreCase("api"))
                && root.path("outbounds")
                        .valueStream()
                        .allMatch(outbound ->
                                outbound.path("protocol").asString("").matches("freedom|blackhole"));
        return plain
                ? List.of()
                : List.of(
                        ImportNote.dropped(
                                "Xray's routing rules and outbounds stay behind, so traffic leaves from the worker. Create exits, or give the inbounds hops or blocked domains instead."));
    }
}
