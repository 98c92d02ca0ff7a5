package dev.covey.importer;

import static dev.covey.importer.ImportClient.label;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.model.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives each of a panel's inbounds a route, so that a user's routes say which of them the user may use. */
final class RouteImport {
    /** Marks a route whose inbound has existed, which tells a deleted inbound from one that was refused. */
    private static final String FILLED_LABEL = "panel-filled";

    /** Says whether the cluster offered no other servers at the panel's first import. The routes of 0.1.0 lack it. */
    private static final String ALONE_LABEL = "panel-alone";

    private final boolean alone;
    private final Set<String> outdated = new HashSet<>();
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
        List<JsonNode> all = client.list("routes");
        Predicate<JsonNode> own =
                route -> label(route, ImportClient.PANEL_LABEL).equals(panel);
        alone = all.stream()
                .filter(own)
                .map(route -> label(route, ALONE_LABEL))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .map(Boolean::valueOf)
                .orElseGet(() -> all.stream()
                        .allMatch(own.or(route -> route.path("inbounds").isEmpty())));
        for (JsonNode route : all) {
            names.reserve(ImportClient.name(route));
            if (own.test(route)) {
                if (!route.path("labels").has(ALONE_LABEL)) {
                    outdated.add(ImportClient.name(route));
                }
                byId.put(label(route, ImportClient.ID_LABEL), ImportClient.name(route));
                if (route.path("labels").has(FILLED_LABEL)) {
                    filled.add(ImportClient.name(route));
                }
            }
        }
    }

    /** Returns the name of an inbound's route, which it creates if need be. */
    String of(PanelInbound inbound) {
        String name = byId.computeIfAbsent(idOf(inbound), id -> create(id, inbound.name()));
        if (outdated.remove(name)) {
            client.update(ImportClient.path("routes", name), settings());
        }
        return name;
    }

    private ObjectNode settings() {
        return Json.object()
                .put("algorithm", "all")
                .set("labels", Json.object().put(ALONE_LABEL, Boolean.toString(alone)));
    }

    /** Whether a user of all the panel's inbounds may use all routes, including those that are created later. */
    boolean opensAllRoutes() {
        return alone;
    }

    ImportNote note() {
        return ImportNote.changed("A location that you add to an imported route reaches all users of that route. "
                + (alone
                        ? "A new route reaches the users who could use all of the panel's inbounds."
                        : "Other routes reach no imported user, because this cluster already has servers of its own."));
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
        ObjectNode body = settings().put("name", name);
        body.withObjectProperty("labels").put(ImportClient.PANEL_LABEL, panel).put(ImportClient.ID_LABEL, id);
        client.create(ImportClient.SELF + "/routes", body);
        return name;
    }
}
