package dev.covey.importer;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Switches the inbounds and old links of an imported panel on and off together. For one thread. */
public final class PanelSwitch {
    private final ImportClient client;
    private final String panel;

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
        // While the links are on and an inbound is off, they would take a port that the two share.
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

    /** Returns the panel's inbounds as the API shows them. */
    public List<JsonNode> inbounds() {
        return client.list("inbounds").stream()
                .filter(inbound ->
                        ImportClient.label(inbound, ImportClient.PANEL_LABEL).equals(panel))
                .toList();
    }

    private static void requireDone(JsonNode result) {
        if (result.has("problem")) {
            throw new CliException(ExitCode.FAILED, result.at("/problem/detail").asString(""));
        }
    }
}
