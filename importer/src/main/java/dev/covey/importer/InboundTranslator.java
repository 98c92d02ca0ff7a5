package dev.covey.importer;

import static dev.covey.importer.ImportClient.array;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.model.DisplayNames;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.PemCodec;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates an inbound of an Xray configuration into Covey's settings. */
final class InboundTranslator {
    private static final Pattern LOCAL_PORT = Pattern.compile("(?:127\\.0\\.0\\.1:|localhost:)?(\\d{1,5})");

    /** Stands in for a Unix socket, which the confined VPN core cannot open. */
    private static final int PORT_FOR_SOCKET = 9443;

    private final PanelInbound inbound;
    private final PanelFiles files;
    private final JsonNode stream;
    private final JsonNode transport;

    InboundTranslator(PanelInbound inbound, PanelFiles files) {
        this.inbound = inbound;
        this.files = files;
        stream = inbound.xray().path("streamSettings");
        String alias = Map.of("tcp", "raw", "xhttp", "splithttp").getOrDefault(inbound.network(), "") + "Settings";
        transport = stream.path(stream.has(alias) ? alias : inbound.network() + "Settings");
    }

    String summary() {
        return "%s %s %s, port %s".formatted(inbound.protocol(), inbound.network(), inbound.security(), port());
    }

    /** Says why Covey cannot serve the clients of this inbound, if so. */
    Optional<String> obstacle() {
        try {
            Optional<String> missing = missingFeature().map("Covey does not offer %s."::formatted);
            if (missing.isEmpty()) {
                stack();
            }
            return missing;
        } catch (ProblemException e) {
            return Optional.of(
                    "Covey does not offer this combination: " + e.problem().message());
        }
    }

    /** Returns the private address to which this inbound forwards unauthenticated clients, if it has one. */
    Optional<String> privateTarget() {
        return Optional.of(target())
                .filter(target -> inbound.security().equals("reality")
                        && !LOCAL_PORT.matcher(target).matches())
                .filter(target -> HostLiterals.parse(target.replaceFirst(":[0-9]+$", ""))
                        .filter(address -> !SpecialNetworks.isPublic(address))
                        .isPresent());
    }

    private boolean isSocket() {
        return target().matches("[/@].+");
    }

    private String target() {
        return reality("target").isEmpty() ? reality("dest") : reality("target");
    }

    private Optional<String> missingFeature() {
        Map<String, Boolean> uses = new LinkedHashMap<>();
        uses.put(
                "the protocol " + inbound.protocol(),
                !inbound.protocol().matches("vless|vmess|trojan|shadowsocks|hysteria"));
        uses.put(
                "the transport " + inbound.network(),
                !inbound.network().matches("tcp|ws|grpc|xhttp|httpupgrade|hysteria"));
        uses.put("the security " + inbound.security(), !inbound.security().matches("none|tls|reality"));
        uses.put("inbounds on a Unix socket or on several ports", !port().matches("[1-9]\\d{0,4}"));
        uses.put(
                "TCP with a fake HTTP header",
                transport.at("/header/type").asString("").equals("http"));
        uses.put("VLESS encryption", !inbound.setting("decryption").matches("|none"));
        uses.put(
                "masked streams (finalmask)",
                !stream.at("/finalmask/tcp").isEmpty()
                        || (inbound.network().equals("hysteria")
                                && !stream.at("/finalmask/udp")
                                        .findValuesAsString("type")
                                        .toString()
                                        .matches("\\[(salamander)?]")));
        uses.put(
                "Reality with ML-DSA",
                inbound.security().equals("reality") && !reality("mldsa65Seed").isEmpty());
        return uses.keySet().stream()
                .filter(feature -> uses.getOrDefault(feature, false))
                .findFirst();
    }

    ProtocolStack stack() {
        return Json.read(stackFields(), ProtocolStack.class);
    }

    private ObjectNode stackFields() {
        String path = switch (inbound.network()) {
            case "tcp", "hysteria" -> "";
            case "grpc" -> transport.path("serviceName").asString("");
            default -> "/" + transport.path("path").asString("").replaceAll("^/|\\?.*", "");
        };
        return Json.object()
                .put("protocol", inbound.protocol().replace("hysteria", "hysteria2"))
                .put("transport", inbound.network().replace("hysteria", "quic"))
                .put("security", inbound.security())
                .put("path", path)
                .put("cipher", inbound.cipher(""));
    }

    /**
     * Returns the settings for one worker, and adds to the notes.
     *
     * @param hosts those that lead to that worker
     */
    ObjectNode settings(String workerAddress, List<HostPlacement.Placed> hosts, List<ImportNote> notes) {
        ObjectNode body =
                stackFields().put("port", Integer.parseInt(port())).put("blockTorrents", inbound.blockTorrents());
        body.setAll(new HostTranslator(inbound, stack(), workerAddress, notes).settings(hosts));
        if (inbound.security().equals("reality")) {
            addReality(body);
            if (isSocket()) {
                notes.add(ImportNote.changed(
                        "Its site is on the Unix socket %s, which Covey cannot open. Let that web server also listen on 127.0.0.1:%d%s, or nobody can connect."
                                .formatted(
                                        DisplayNames.abbreviated(target(), 100),
                                        PORT_FOR_SOCKET,
                                        body.path("proxyProtocol").asBoolean(false)
                                                ? " with the PROXY protocol"
                                                : "")));
            } else if (body.has("localPort")) {
                notes.add(ImportNote.changed(
                        "Strangers who connect to it reach port %d of the worker itself. That must be your web server."
                                .formatted(body.path("localPort").asInt())));
            } else if (!target().matches("[^:]*[a-zA-Z](:443)?")) {
                notes.add(ImportNote.changed(
                        "Strangers who connect to it reach %s. That must be a web server that is meant for the public."
                                .formatted(DisplayNames.abbreviated(target(), 100))));
            }
        } else if (inbound.security().equals("tls")) {
            addTls(body, workerAddress, notes);
        } else if (inbound.isShadowsocks2022()) {
            body.put("serverKey", inbound.setting("password"));
        }
        if (inbound.xray().path("listen").asString("").matches("127\\..*|::1|localhost")) {
            notes.add(
                    ImportNote.changed(
                            "It listened on loopback, and now does on all addresses. Keep your proxy in front, without the PROXY protocol."));
        }
        if (!inbound.xray().at("/settings/fallbacks").isEmpty()) {
            notes.add(ImportNote.changed(
                    "Inbounds that were its fallbacks share its port. A fallback to a web server stays behind."));
        }
        return body;
    }

    private void addReality(ObjectNode body) {
        List<String> names = texts(stream.at("/realitySettings/serverNames"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        String target = isSocket() ? String.valueOf(PORT_FOR_SOCKET) : target();
        Matcher local = LOCAL_PORT.matcher(target);
        if (local.matches() && !names.isEmpty()) {
            body.put("masquerade", names.getFirst())
                    .put("localPort", Integer.parseInt(local.group(1)))
                    .put("proxyProtocol", !reality("xver").matches("0?"));
        } else {
            body.put("masquerade", target);
        }
        body.put("privateKey", reality("privateKey")).set("serverNames", array(names));
        body.set(
                "shortIds",
                array(texts(stream.at("/realitySettings/shortIds"))
                        .map(id -> id.toLowerCase(Locale.ROOT))
                        .distinct()
                        .toList()));
    }

    private void addTls(ObjectNode body, String workerAddress, List<ImportNote> notes) {
        JsonNode source = stream.at("/tlsSettings/certificates/0");
        Optional<String> certificate = pem(source, "certificate");
        Optional<String> key = pem(source, "key");
        List<String> names = requestedNames(workerAddress);
        if (certificate.isPresent() && key.isPresent()) {
            body.put("certificate", certificate.get())
                    .put("key", key.get())
                    .set("serverNames", array(certifiedNames(certificate.get(), names)));
            notes.add(ImportNote.changed("Its certificate is copied. Covey does not renew the copy."));
            return;
        }
        boolean selfSigned = names.stream().anyMatch(HostLiterals::isAddress);
        body.put("selfSigned", selfSigned).set("serverNames", array(names));
        notes.add(ImportNote.changed(
                "It gets a new certificate, %s. To keep its own, put %s and its key beside the database."
                        .formatted(
                                selfSigned ? "self-signed" : "by ACME",
                                source.path("certificateFile").asString("that"))));
    }

    private List<String> requestedNames(String workerAddress) {
        String own = stream.at("/tlsSettings/serverName").asString("");
        List<String> names = Stream.concat(
                        Stream.of(own),
                        inbound.hosts().stream()
                                .map(host -> host.serverName().isEmpty() && own.isEmpty()
                                        ? host.address()
                                        : host.serverName()))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return names.isEmpty() ? List.of(workerAddress) : names;
    }

    /** If a host has no server name, Marzban puts any of the certificate's names into the server entry. */
    private static List<String> certifiedNames(String pem, List<String> requested) {
        try {
            X509Certificate leaf = PemCodec.certificates(pem).getFirst();
            Stream<String> listed = Stream.ofNullable(leaf.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .map(name -> String.valueOf(name.get(1)).replace("*", "www"));
            List<String> names = Stream.concat(requested.stream(), listed)
                    .filter(name -> HostNames.cover(leaf, name))
                    .distinct()
                    .toList();
            return names.isEmpty() ? requested : names;
        } catch (CertificateParsingException | ProblemException e) {
            return requested; // the master refuses the certificate, and says why
        }
    }

    private Optional<String> pem(JsonNode source, String field) {
        return files.named(source.path(field + "File").asString(""))
                .or(() -> Optional.of(texts(source.path(field)).collect(Collectors.joining("\n"))))
                .filter(text -> text.contains("-----BEGIN"));
    }

    private String port() {
        return inbound.xray().path("port").asString("");
    }

    private String reality(String field) {
        return stream.path("realitySettings").path(field).asString("");
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("").strip());
    }
}
