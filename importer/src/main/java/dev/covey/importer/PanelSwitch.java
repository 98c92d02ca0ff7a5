package dev.covey.importer;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.PanelUrl;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Switches the inbounds, their fallbacks and the imported subscription URLs of an imported panel on and off together.
 * For one thread.
 */
public final class PanelSwitch {
    private final ImportClient client;
    private final String panel;

    private record NodePort(String node, int port) {
        static NodePort of(JsonNode inbound) {
            return new NodePort(
                    inbound.path("nodeName").asString(""), inbound.path("port").asInt(0));
        }

        String text() {
            return "port %d on %s".formatted(port, node);
        }
    }

    /** Takes the panel's name in Covey. */
    public PanelSwitch(ApiClient api, String panel) {
        this.client = new ImportClient(api, false);
        this.panel = panel;
    }

    /**
     * Stores the new state; nodes then bind or release the ports.
     *
     * @throws CliException if there is no such panel, or the cluster refuses
     */
    public void set(boolean enabled) {
        ObjectNode body = Json.object().put("enabled", enabled);
        String path = ImportClient.path("panels", panel);
        // If the imported subscription URLs were on while an inbound is off, they would take the port that the two
        // share.
        if (!enabled) {
            client.update(path, body);
        }
        client.bulk(
                "inbounds",
                "update",
                inbounds().stream()
                        .map(inbound ->
                                new ImportClient.Write(ImportClient.name(inbound), body, PanelSwitch::requireDone)));
        if (enabled) {
            client.update(path, body);
        }
    }

    /**
     * Switches off, so that the panel itself can have its ports again.
     *
     * @throws CliException as {@link #set} does, or afterwards if other inbounds keep one of the ports
     */
    public void release() {
        set(false);
        Set<NodePort> ports = new HashSet<>();
        inbounds().forEach(inbound -> ports.add(NodePort.of(inbound)));
        JsonNode links = client.api().get(ImportClient.path("panels", panel)).json();
        for (JsonNode url : links.path("urls")) {
            int port = PanelUrl.parse(url.asString()).port();
            links.path("nodes").forEach(node -> ports.add(new NodePort(node.asString(), port)));
        }
        String holders = client.list("inbounds").stream()
                .filter(inbound -> inbound.path("enabled").asBoolean(true) && ports.contains(NodePort.of(inbound)))
                .map(inbound -> "'%s' (%s)"
                        .formatted(
                                ImportClient.name(inbound), NodePort.of(inbound).text()))
                .collect(Collectors.joining(", "));
        if (!holders.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "'%s' is stopped, but other inbounds still hold its ports: %s. Stop each with 'covey inbound update NAME --no-enabled'."
                            .formatted(panel, holders));
        }
    }

    /** Returns the panel's inbounds and the fallbacks that they got in Covey, as the API shows them. */
    public List<JsonNode> inbounds() {
        List<JsonNode> all = client.list("inbounds");
        List<JsonNode> imported = all.stream()
                .filter(inbound ->
                        ImportClient.label(inbound, ImportClient.PANEL_LABEL).equals(panel))
                .toList();
        return all.stream()
                .filter(inbound -> imported.stream().anyMatch(own -> own.equals(inbound) || isFallbackOf(own, inbound)))
                .toList();
    }

    private static boolean isFallbackOf(JsonNode original, JsonNode other) {
        return other.path("fallback").asBoolean(false)
                && other.path("route").equals(original.path("route"))
                && other.path("node").equals(original.path("node"));
    }

    private static void requireDone(JsonNode result) {
        if (result.has("problem")) {
            throw new CliException(ExitCode.FAILED, result.at("/problem/detail").asString(""));
        }
    }
}
