package dev.covey.importer;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelHost;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.importer.panel.SourceSettings;
import dev.covey.model.DisplayNames;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.AdvertisedAddress;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundListing;
import dev.covey.model.vpn.ProtocolStack;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates the hosts of one inbound on one worker into its advertised addresses, its listing and its options. */
final class HostTranslator {
    /** Marzban writes {NAME}, and Remnawave {{NAME}}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{?([A-Z_]+)}}?");

    private static final Map<String, String> VARIABLE_NAMES =
            Map.of("TRAFFIC_USED", "DATA_USAGE", "TRAFFIC_LEFT", "DATA_LEFT", "TOTAL_TRAFFIC", "DATA_LIMIT");

    /** The stream settings that {@link InboundTranslator} reads, or that follow from those. */
    private static final String TRANSLATED = "network|security|externalProxy|\\w+Settings\\.(path|serviceName)"
            + "|tlsSettings\\.(serverName|certificates)"
            + "|realitySettings\\.(show|dest|target|xver|serverNames|privateKey|shortIds|(settings\\.)?publicKey)";

    private final PanelInbound inbound;
    private final ProtocolStack stack;
    private final String worker;
    private final List<ImportNote> notes;
    private final String httpHost;
    private final ConnectionOptions options;

    /** An address without overrides, and what apps get there. */
    private record Entry(String address, ConnectionOptions options, InboundListing listing) {
        ObjectNode fields() {
            return Json.tree(options).setAll(Json.tree(listing));
        }
    }

    /** Reads the inbound's own settings, and adds to the notes. The worker is given by its public address. */
    HostTranslator(PanelInbound inbound, ProtocolStack stack, String worker, List<ImportNote> notes) {
        this.inbound = inbound;
        this.stack = stack;
        this.worker = worker;
        this.notes = notes;
        var stream = new SourceSettings(inbound.xray().path("streamSettings"));
        noteOtherPath(stream.take("\\w+Settings\\.path"));
        stream.takeAll(TRANSLATED);
        stream.dropDefaults(
                "tlsSettings\\.(minVersion=1.2|maxVersion=1.3)|hysteriaSettings\\.(version=2|udpIdleTimeout=60)");
        httpHost = stream.take("\\w+Settings\\.(host|authority|headers\\.[Hh]ost)");
        options = new OptionTranslator(stack, ConnectionOptions.DEFAULT, notes).ofInbound(stream);
        stream.rest("the inbound").ifPresent(notes::add);
    }

    /** The first host supplies the inbound's settings, so that a later edit of those reaches most addresses. */
    ObjectNode settings(List<HostPlacement.Placed> hosts) {
        List<Entry> entries = hosts.stream().map(this::entry).distinct().toList();
        if (entries.isEmpty()) {
            notes.add(
                    ImportNote.changed(
                            "No host of it leads to this worker, so subscriptions leave it out. 'covey inbound update NAME --listed' adds it."));
        }
        ObjectNode fields = (entries.isEmpty()
                        ? new Entry("", options, InboundListing.DEFAULT.withListed(false))
                        : entries.getFirst())
                .fields();
        List<String> addresses =
                entries.stream().map(entry -> withOverrides(entry, fields)).toList();
        return fields.set(
                "advertise",
                ImportClient.array(addresses.equals(List.of(InboundEndpoint.inUrl(worker))) ? List.of() : addresses));
    }

    private String withOverrides(Entry entry, ObjectNode common) {
        StringBuilder text = new StringBuilder(entry.address());
        entry.fields().forEachEntry((name, value) -> {
            if (value.equals(common.path(name))) {
                return;
            }
            if (name.matches("xhttp(Padding|Extra)")) {
                notes.add(ImportNote.changed("The host '%s' gets the %s of the first host."
                        .formatted(entry.listing().displayName(), name)));
            } else {
                Stream<JsonNode> parts = value.isArray() ? value.valueStream() : Stream.of(value);
                text.append('&')
                        .append(name)
                        .append('=')
                        .append(AdvertisedAddress.escaped(
                                parts.map(JsonNode::asString).collect(Collectors.joining(","))));
            }
        });
        return text.toString().replaceFirst("&", "?");
    }

    private Entry entry(HostPlacement.Placed placed) {
        var host = new SourceSettings(placed.host().settings());
        String name = displayName(placed.host().name());
        host.dropDefaults("(?i)(security|security_layer|forceTls)=" + EnumNames.of(stack.security()) + "|port="
                + inbound.xray().path("port").asInt(0));
        boolean replaced = placed.lead() == HostPlacement.Lead.ELSEWHERE;
        boolean own = replaced || placed.host().address().isEmpty();
        String serverName = first("sni", host.take("sni"));
        if (!host.take("override_sni_from_address").isEmpty()) {
            serverName = placed.host().address();
        }
        String header = first("host", host.take("host|host_header"));
        if (!host.take("use_sni_as_host").isEmpty()) {
            header = serverName;
        }
        // Another port and added TLS belong to a relay or a CDN, which the worker's own address bypasses.
        String port = replaced ? "" : host.take("port");
        boolean addsTls = !replaced
                && stack.security() == ProtocolStack.Security.NONE
                && !stack.usesUdpPort()
                && host.take("security|security_layer|forceTls").equalsIgnoreCase("tls");
        String address =
                InboundEndpoint.inUrl(own ? worker : placed.host().address().replaceAll("[\\[\\]]", ""))
                        + (port.isEmpty() ? "" : ":" + port)
                        + parameter("sni", serverName)
                        + parameter("host", header.isEmpty() ? httpHost : header)
                        + parameter("security", addsTls ? "tls" : "");
        noteOtherPath(host.take("path"));
        ConnectionOptions chosen =
                new OptionTranslator(addsTls ? stack.behindTls() : stack, options, notes).ofHost(host);
        if (!chosen.serves(options)) {
            notes.add(ImportNote.dropped(
                    "The xhttp_extra_params of the host '%s' differ from its inbound's, and stay behind."
                            .formatted(name)));
            chosen = chosen.with()
                    .xhttpExtra(options.xhttpExtra())
                    .xhttpPadding(options.xhttpPadding())
                    .xhttpMode(options.xhttpMode())
                    .multiplex(0)
                    .build();
        }
        host.rest("the host '" + name + "'").ifPresent(notes::add);
        return new Entry(address, chosen, new InboundListing(true, name, placed.position()));
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + AdvertisedAddress.escaped(value);
    }

    private String first(String setting, String list) {
        if (list.matches(".*[,*{].*")) {
            notes.add(ImportNote.changed("A host's %s no longer varies: apps get its first value.".formatted(setting)));
        }
        return PanelHost.choices(list).findFirst().orElse("");
    }

    private void noteOtherPath(String path) {
        if (!path.isEmpty() && !List.of(path, "/" + path).contains(stack.path())) {
            notes.add(ImportNote.changed(
                    "New server entries have the inbound's plain path, without a query such as ?ed=2048."));
        }
    }

    private String displayName(String remark) {
        return DisplayNames.sanitized(PLACEHOLDER
                .matcher(remark.isBlank() ? inbound.name() : remark)
                .replaceAll(found -> Matcher.quoteReplacement(
                        variable(VARIABLE_NAMES.getOrDefault(found.group(1), found.group(1))))));
    }

    private String variable(String name) {
        return switch (name) {
            case "PROTOCOL" -> stack.title().split(" ")[0];
            case "TRANSPORT" -> inbound.network();
            case "SERVER_IP" -> worker;
            default ->
                InboundListing.Variable.named(name)
                        .map(known -> "{" + known + "}")
                        .orElseGet(() -> {
                            notes.add(ImportNote.dropped("Server names lose the variable {%s}.".formatted(name)));
                            return "";
                        });
        };
    }
}
