package dev.covey.importer;

import static dev.covey.importer.ImportClient.label;

import dev.covey.importer.panel.PanelInbound;
import dev.covey.model.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives each of a panel's inbounds a route, so that a user's routes say which of them the user may use. */
final class RouteImport {
    /** Marks a route whose inbound has existed, which tells a deleted inbound from one that was refused. */
    private static final String FILLED_LABEL = "panel-filled";

    private final ImportClient client;
    private final String panel;
    private final String installation;
    private final FreeNames names = new FreeNames();
    private final Map<String, String> byId = new HashMap<>();
    private final Set<String> filled = new HashSet<>();

    RouteImport(ImportClient client, String panel, String installation) {
        this.installation = installation;
        this.client = client;
        this.panel = panel;
        for (JsonNode route : client.list("routes")) {
            names.reserve(ImportClient.name(route));
            if (label(route, ImportClient.PANEL_LABEL).equals(panel)) {
                byId.put(label(route, ImportClient.ID_LABEL), ImportClient.name(route));
                if (route.path("labels").has(FILLED_LABEL)) {
                    filled.add(ImportClient.name(route));
                }
            }
        }
    }

    /** Returns the name of an inbound's route, which it creates if need be. */
    String of(PanelInbound inbound) {
        return byId.computeIfAbsent(idOf(inbound), id -> create(id, inbound.name()));
    }

    /** Returns the label of an inbound and its route, which a later panel of the same name does not get. */
    String idOf(PanelInbound inbound) {
        return ImportClient.digest(List.of(installation, inbound.id()));
    }

    boolean wasFilled(String route) {
        return filled.contains(route);
    }

    void markFilled(String route) {
        if (!client.plan() && filled.add(route)) {
            client.update(
                    ImportClient.path("routes", route),
                    Json.object().set("labels", Json.object().put(FILLED_LABEL, "true")));
        }
    }

    /** Returns a route without inbounds, because a user without any route may use all. */
    String empty() {
        return byId.computeIfAbsent("none", id -> create(id, "No inbound"));
    }

    private String create(String id, String wanted) {
        String name = names.claim(wanted, panel);
        ObjectNode body = Json.object().put("name", name);
        body.putObject("labels").put(ImportClient.PANEL_LABEL, panel).put(ImportClient.ID_LABEL, id);
        client.create(ImportClient.SELF + "/routes", body);
        return name;
    }
}
