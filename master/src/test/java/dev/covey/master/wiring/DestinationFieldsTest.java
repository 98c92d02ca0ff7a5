package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Puts internal addresses into every field of the API that takes a URL or a host. It finds these fields in the OpenAPI
 * document by their names, so a new one fails here until it is listed.
 */
@Timeout(120)
final class DestinationFieldsTest {

    private static final Pattern LOOKS_LIKE_ONE = Pattern.compile(
            "(?i).*(url|uri|host|address|server|endpoint|issuer|directory|source|masquerade|reference|registry|mirror|proxy"
                    + "|upstream|remote|origin|gateway|target|site|^to$).*");

    /** Fields with such a name to which no node connects for the caller, as the end of "METHOD PATH FIELD". */
    private static final Map<String, String> NOT_DIALLED = Map.ofEntries(
            Map.entry("(subscriptionUrls|supportUrl|urls|address/balancer address)", "published to users or clients"),
            Map.entry("(floatingAddress|operatorAddresses|virtual-ip address)", "claimed; see ClaimsTest"),
            Map.entry("(healthHost|serverNames?)", "a name inside a request or a handshake"),
            Map.entry("(hostKey|serverKey|proxyProtocol|ssh.server|mail to|:write target)", "no host"),
            Map.entry("hostname", "the name that a container has for itself"),
            Map.entry("extraHosts", "lines of a container's own hosts file"),
            Map.entry("(ports|hostPorts).address", "where a worker listens"),
            Map.entry("((:deploy|:plan) source|files.source)", "says where a project's files were"),
            Map.entry("sourceAddress", "where connections come from"),
            Map.entry(":simulate masquerade", "a simulation starts nothing"),
            Map.entry("oidc:\\w+ origin", "where the browser returns to"),
            Map.entry(
                    "(pools source|backups (second.)?to|workingDirectory|hostFolders)",
                    "a path, a volume group or a bucket"),
            Map.entry("(links.address|publicAddress)", "a node's own address, at which it must show its certificate"));

    private static final String INBOUND = "{'name': 'in', 'node': 'master-1', ";
    private static final String ELASTIC =
            "{'name': 'api', 'image': 'web', 'flavor': 'small', 'vpnRoute': 'r', 'masquerade': 'HOST'}";
    private static final String SSH = "'server': {'host': 'ADDRESS', 'password': 'x'}}";
    private static final String LINK =
            "{'name': 'far', 'link': {'caDigest': '%s', 'token': 't', ".formatted("a".repeat(64));

    /** A body with HOST or ADDRESS in the field, by the end of "METHOD PATH FIELD". */
    private static final Map<String, String> DIALLED = Map.ofEntries(
            Map.entry("(clusters|\\{id}) masquerade", ELASTIC),
            Map.entry("(nodes|:retry) server.host", "{" + SSH),
            Map.entry("clusters server.host", "{'name': 'far', " + SSH),
            Map.entry("link.address", LINK + "'address': 'HOST'}}"),
            Map.entry("link.otherAddresses", LINK + "'address': 'a.example', 'otherAddresses': ['HOST']}}"),
            Map.entry("mail server", "{'server': 'ADDRESS', 'from': 'a@example.org', 'to': ['b@example.org']}"),
            Map.entry(
                    "mail oauth.tokenUrl",
                    "{'server': 'a.example', 'from': 'a@example.org', 'to': ['b@example.org'], 'oauth': {'clientId': 'c', 'tokenUrl': 'https://HOST/'}}"),
            Map.entry("webhooks\\S* url", "{'name': 'w', 'url': 'https://HOST/', 'secret': 's'}"),
            Map.entry("dns-name server", "{'server': 'HOST', 'name': 'a.example', 'keyName': 'k', 'secret': 'AAAA'}"),
            Map.entry("backups endpoint", "{'to': 's3://b', 'endpoint': 'https://HOST'}"),
            Map.entry(
                    "repositories endpoint",
                    "{'name': 'r', 'to': 's3://b', 'passphrase': 'p', 'endpoint': 'https://HOST'}"),
            Map.entry("backups second.endpoint", "{'second': {'to': 's3://b', 'endpoint': 'https://HOST'}}"),
            Map.entry("repositories to", "{'name': 'r', 'to': 'sftp://u@HOST/a', 'passphrase': 'p'}"),
            Map.entry("acme directory", "{'directory': 'https://HOST/'}"),
            Map.entry("domains directory", "{'name': 'a.example', 'directory': 'https://HOST/'}"),
            Map.entry("upgrade\\S* source", "{'source': 'https://HOST/'}"),
            Map.entry("inbound\\S* masquerade", INBOUND + "'masquerade': 'HOST:80'}"),
            Map.entry("add-fallback masquerade", "{'masquerade': 'HOST:80'}"),
            Map.entry("exits\\S* proxy", "{'name': 'e', 'allTraffic': true, 'proxy': 'http://HOST:80'}"),
            Map.entry(
                    "probeUrl", "{'name': 'e', 'allTraffic': true, 'proxy': 'http://a:1', 'probeUrl': 'http://HOST/'}"),
            Map.entry("hopMasquerades", INBOUND + "'hopMasquerades': ['a.example', 'HOST:80']}"),
            Map.entry("acmeDirectory", INBOUND + "'acmeDirectory': 'https://HOST/'}"),
            Map.entry("split-lists\\S* sources", "{'name': 'l', 'sources': ['https://HOST/']}"),
            Map.entry("pull reference", "{'name': 'i', 'reference': 'HOST/library/a'}"),
            Map.entry(
                    "download url",
                    "{'name': 'i', 'url': 'http://HOST/', 'checksum': 'sha256:%s'}".formatted("a".repeat(64))),
            Map.entry(
                    "authUrl", "{'name': 'c', 'secret': 's', 'user': 'u', 'network': 'n', 'authUrl': 'https://HOST/'}"),
            Map.entry("oidc issuer", "{'issuer': 'https://HOST', 'clientId': 'c', 'roles': {}}"),
            Map.entry("syslog url", "{'url': 'tcp://HOST:514'}"));

    private static final List<String> INTERNAL = List.of(
            "169.254.169.254", "100.100.100.200", "0.0.0.0", "fd00:ec2::254", "::ffff:169.254.169.254", "fe80::1");

    @Test
    void everyFieldThatIsDialledRefusesTheMetadataServiceAndChangesNothing(@TempDir Path directory) throws IOException {
        List<String> wrong = new ArrayList<>();
        try (ClaimCluster cluster = new ClaimCluster(directory)) {
            cluster.write("POST routes {'name': 'r'}");
            cluster.write("POST exits {'name': 'x', 'allTraffic': true, 'proxy': 'http://a.example:80'}");
            cluster.write("POST webhooks {'name': 'x', 'url': 'https://a.example/', 'secret': 'whsec_%s'}"
                    .formatted("A".repeat(32)));
            cluster.write("POST split-lists {'name': 'x', 'domains': ['a.example']}");
            cluster.write("POST inbounds {'name': 'x', 'node': 'master-1', 'port': 7000, 'masquerade': 'a.example'}");
            cluster.write("POST /v1/clusters {'name': 'own', 'image': 'web', 'flavor': 'small', 'port': 81}");
            List<String> fields = fields(cluster.send("GET /v1/openapi.json").json());
            Map<String, Long> before = cluster.local.fixture.rowRevisions();
            for (String field : fields) {
                String[] parts = field.split(" ", 3);
                String path = parts[1].replace("{name}/{id}", "own/" + cluster.clusterId("own"))
                        .replaceAll("\\{\\w+}", "x");
                find(DIALLED, field)
                        .ifPresent(body -> wrong.addAll(accepted(cluster, parts[0] + " " + path + " " + body, field)));
            }
            assertThat(fields)
                    .filteredOn(field -> find(DIALLED, field)
                            .or(() -> find(NOT_DIALLED, field))
                            .isEmpty())
                    .as(
                            "new fields: mark them with @Destination and add them to DIALLED, or say why they are not dialled")
                    .isEmpty();
            assertThat(wrong).isEmpty();
            assertThat(cluster.local.fixture.rowRevisions()).isEqualTo(before);
            assertThat(Stream.of(DIALLED, NOT_DIALLED).flatMap(table -> table.keySet().stream()))
                    .allMatch(end -> fields.stream().anyMatch(field -> endsWith(field, end)), "is still in the API");
        }
    }

    private static List<String> accepted(ClaimCluster cluster, String request, String field) {
        // An inbound cannot move to another node.
        String fitted = request.startsWith("PATCH") ? request.replace("'node': 'master-1', ", "") : request;
        return INTERNAL.stream()
                .map(address -> fitted.replace("ADDRESS", address)
                        .replace("HOST", address.contains(":") ? "[" + address + "]" : address))
                .map(each -> cluster.send(each).text())
                .filter(answer -> !answer.contains("metadata service"))
                .map(answer -> field + ": " + answer)
                .distinct()
                .toList();
    }

    private static Optional<String> find(Map<String, String> table, String field) {
        return table.entrySet().stream()
                .filter(entry -> endsWith(field, entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static boolean endsWith(String field, String end) {
        return Pattern.compile("(?:%s)$".formatted(end)).matcher(field).find();
    }

    /** Returns the text fields of all request bodies whose names suggest a host, as "METHOD PATH FIELD". */
    private static List<String> fields(JsonNode document) {
        return document.path("paths")
                .propertyStream()
                .flatMap(path -> path.getValue()
                        .propertyStream()
                        .flatMap(method -> texts(
                                        document,
                                        method.getValue().at("/requestBody/content/application~1json/schema"),
                                        "")
                                .filter(name -> LOOKS_LIKE_ONE
                                        .matcher(name.replaceAll(".*\\.", ""))
                                        .matches())
                                .map(name -> String.join(
                                        " ", method.getKey().toUpperCase(Locale.ROOT), path.getKey(), name))))
                .distinct()
                .toList();
    }

    private static Stream<String> texts(JsonNode document, JsonNode schema, String name) {
        if (schema.has("$ref")) {
            return texts(document, document.at(schema.path("$ref").asString().substring(1)), name);
        }
        if (schema.path("type").toString().contains("string")) {
            return Stream.of(name).filter(_ -> !schema.has("enum"));
        }
        return Stream.concat(
                Stream.concat(schema.path("anyOf").valueStream(), Stream.ofNullable(schema.get("items")))
                        .flatMap(part -> texts(document, part, name)),
                schema.path("properties")
                        .propertyStream()
                        .flatMap(field -> texts(
                                document,
                                field.getValue(),
                                name.isEmpty() ? field.getKey() : name + "." + field.getKey())));
    }
}
