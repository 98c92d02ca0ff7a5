package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceRow;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads 3x-ui 2 and 3, which both list the clients in each inbound's settings. */
final class XuiReader {
    static final PanelSchema SCHEMA = new PanelSchema("""
            inbounds id remark enable port protocol settings stream_settings tag
            client_traffics id email enable up down total expiry_time
            settings key value
            clients
            client_hwids
            hosts
            nodes
            """);

    private final SourceDatabase database;
    private final Instant now;
    private final Function<String, List<SourceRow>> settings;
    private final Function<String, List<SourceRow>> counters;
    private final Function<String, List<SourceRow>> records;
    private final Map<String, XuiClient> clientsByEmail = new LinkedHashMap<>();
    private final List<ImportNote> notes = new ArrayList<>();

    XuiReader(SourceDatabase database, Instant now) {
        this.database = database;
        this.now = now;
        settings = database.index("settings", "key");
        counters = database.index("client_traffics", "email");
        records = database.index("clients", "email");
    }

    PanelData read() {
        // Without a template of its own, the panel blocks torrents.
        var template = settings.apply("xrayTemplateConfig").stream()
                .findFirst()
                .map(row -> new PanelXrayConfig(row.json("value")));
        template.ifPresent(config -> notes.addAll(config.notes()));
        notes.add(
                ImportNote.changed(
                        "Servers keep their names, without the e-mail, traffic and days that 3x-ui appends. An inbound's display name can show those."));
        Stream.of("subJsonFragment", "subJsonNoises", "subJsonMux", "subJsonRules", "subJsonFinalMask")
                .filter(key -> !setting(key, "").isEmpty())
                .forEach(key -> notes.add(ImportNote.dropped(
                        "The setting %s stays behind. In Covey, each inbound has its own such settings."
                                .formatted(key))));
        List<SourceRow> rows = database.rows("inbounds");
        ObjectNode config = Json.object();
        ArrayNode parts = config.putArray("inbounds");
        rows.forEach(row -> parts.add(xray(row)));
        List<PanelInbound> inbounds = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            SourceRow row = rows.get(i);
            JsonNode xray = new PanelXrayConfig(config).asSeenByClients(parts.path(i));
            var inbound = new PanelInbound(
                    row.text("id"),
                    name(row),
                    xray,
                    hosts(row, xray, i),
                    template.map(PanelXrayConfig::blocksTorrents).orElse(true));
            readClients(row, inbound);
            if (row.flag("enable")) {
                inbounds.add(inbound);
            } else {
                notes.add(ImportNote.dropped(
                        "The inbound '%s' is switched off in the panel, and stays behind.".formatted(inbound.name())));
            }
        }
        return new PanelData(
                PanelData.installationOf(Stream.of(setting("secret", ""))), inbounds, users(), links(), notes);
    }

    private static JsonNode xray(SourceRow row) {
        return Json.object()
                .put("protocol", row.text("protocol"))
                .put("listen", row.text("listen"))
                .put("port", row.number("port"))
                .set("settings", row.json("settings"))
                .set("streamSettings", row.json("stream_settings").asOptional().orElseGet(Json::object));
    }

    private static String name(SourceRow inbound) {
        return inbound.text(inbound.text("remark").isBlank() ? "tag" : "remark");
    }

    /** The table of version 3 replaces the external proxies of version 2. Without either, the panel names itself. */
    private List<PanelHost> hosts(SourceRow row, JsonNode xray, int place) {
        List<SourceRow> rows = database.index("hosts", "inbound_id").apply(row.text("id"));
        UnaryOperator<String> name = remark -> name(row) + (remark.isEmpty() || rows.size() == 1 ? "" : "-" + remark);
        List<PanelHost> hosts = new ArrayList<>(rows.stream()
                .flatMap(host -> PanelHost.of(host, name.apply(host.text("remark")), place))
                .toList());
        if (hosts.isEmpty()) {
            for (JsonNode proxy : xray.at("/streamSettings/externalProxy")
                    .valueStream()
                    .filter(JsonNode::isObject)
                    .toList()) {
                hosts.add(new PanelHost(
                        proxy.path("dest").asString("").toLowerCase(Locale.ROOT),
                        name.apply(proxy.path("remark").asString("")),
                        PanelHost.rank(place, hosts.size()),
                        Json.tree(proxy).without(List.of("dest", "remark"))));
            }
        }
        return hosts.isEmpty() ? List.of(new PanelHost("", name(row), PanelHost.rank(place, 0), Json.object())) : hosts;
    }

    private void readClients(SourceRow row, PanelInbound inbound) {
        if (row.number("total") > 0 || row.number("expiry_time") > 0) {
            notes.add(ImportNote.dropped(
                    "The inbound '%s' loses its own data limit and expiry.".formatted(inbound.name())));
        }
        for (JsonNode entry : inbound.xray().at("/settings/clients")) {
            String email = entry.path("email").asString("");
            String name = email.isEmpty() ? "client " + (clientsByEmail.size() + 1) : email;
            clientsByEmail
                    .computeIfAbsent(
                            name,
                            _ -> new XuiClient(
                                    name,
                                    entry,
                                    counters.apply(name).stream().findFirst(),
                                    records.apply(name).stream().findFirst()))
                    .add(row, inbound, entry);
        }
    }

    private List<PanelUser> users() {
        long unattached = database.rows("clients").stream()
                .filter(row -> !clientsByEmail.containsKey(row.text("email")))
                .count();
        if (unattached > 0) {
            notes.add(ImportNote.dropped("Clients without an inbound stay behind: %d.".formatted(unattached)));
        }
        var devices = database.index("client_hwids", "sub_id");
        return clientsByEmail.values().stream()
                .sorted(Comparator.comparingLong(XuiClient::number))
                .collect(Collectors.groupingBy(XuiClient::person, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(clients -> new XuiPerson(clients, now)
                        .user(devices.apply(clients.getFirst().subId())))
                .toList();
    }

    private PanelLinks links() {
        Map<String, String> formats = new TreeMap<>();
        if (!setting("subJsonEnable", "true").equals("false")) {
            urls("subJson", "/json/").forEach(url -> formats.put(url, "xray"));
        }
        if (!setting("subClashEnable", "true").equals("false")) {
            urls("subClash", "/clash/").forEach(url -> formats.put(url, "mihomo"));
        }
        List<String> urls = setting("subEnable", "true").equals("false")
                ? List.of()
                : Stream.concat(urls("sub", "/sub/"), formats.keySet().stream())
                        .distinct()
                        .toList();
        return new PanelLinks(
                urls,
                formats,
                List.of(),
                setting("subCertFile", ""),
                setting("subKeyFile", ""),
                setting("subTitle", ""),
                setting("subSupportUrl", ""));
    }

    /** A URI is that of a proxy, which goes on forwarding to the panel's own port. */
    private Stream<String> urls(String prefix, String defaultPath) {
        String origin = "%s://%s:%s"
                .formatted(
                        setting("subCertFile", "").isEmpty() ? "http" : "https",
                        setting("subDomain", "*"),
                        setting("subPort", "2096"));
        String own = PanelLinks.url(origin, setting(prefix + "Path", defaultPath));
        return Stream.of(PanelLinks.url(setting(prefix + "URI", own), ""), own).distinct();
    }

    private String setting(String key, String byDefault) {
        return settings.apply(key).stream()
                .map(row -> row.text("value"))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(byDefault);
    }
}
