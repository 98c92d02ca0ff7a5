package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints the nodes' links and their health for {@code covey links}. */
final class LinkCommands {

    private static final TextTable TABLE = new TextTable(
            TableColumn.at("NODE", "/node"),
            TableColumn.at("LINK", "/number"),
            TableColumn.at("ADDRESS", "/address"),
            TableColumn.at("PRIORITY", "/priority"),
            TableColumn.at("NODE STATE", "/state"),
            new TableColumn("ANSWERS", link -> of(link, "reachable")),
            new TableColumn("USED BY", link -> of(link, "inUse")),
            new TableColumn("ROUND TRIP", LinkCommands::roundTrip),
            new TableColumn("LATE", LinkCommands::late));

    private LinkCommands() {}

    static void print(GlobalOptions options) {
        JsonNode nodes = options.client().list(ApiRequests.of("nodes"));
        JsonNode figures = options.client().list(ApiRequests.of("metrics"));
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        for (JsonNode node : nodes.path("items")) {
            for (JsonNode link : node.path("links")) {
                ObjectNode item = items.addObject().put("node", CellFormatter.text(node.path("name")));
                item.set("number", link.path("number"));
                item.set("address", link.path("address"));
                item.set("priority", link.path("priority"));
                item.set("state", node.at("/status/state"));
                item.set("seenBy", seen(node, link, figures, names(nodes)));
            }
        }
        options.output().list(answer, TABLE, "There are no nodes.");
    }

    private static Map<String, String> names(JsonNode nodes) {
        Map<String, String> names = new HashMap<>();
        nodes.path("items")
                .forEach(node -> names.put(node.path("id").asString(""), CellFormatter.text(node.path("name"))));
        return names;
    }

    /** Returns each monitoring node's observation of the link. */
    private static ArrayNode seen(JsonNode node, JsonNode link, JsonNode figures, Map<String, String> names) {
        ArrayNode seen = Json.object().putArray("seenBy");
        for (JsonNode watching : figures.path("items")) {
            String id = watching.path("node").asString("");
            watching.path("links")
                    .valueStream()
                    .filter(linkReport -> linkReport.path("master").equals(node.path("id")))
                    .filter(linkReport -> linkReport.path("address").equals(link.path("address")))
                    .map(linkReport -> seen(names.getOrDefault(id, id), linkReport))
                    .forEach(seen::add);
        }
        return seen;
    }

    private static ObjectNode seen(String by, JsonNode linkReport) {
        ObjectNode one = Json.object().put("node", by);
        for (String field : List.of("reachable", "inUse", "roundTripMicros", "late")) {
            one.set(field, linkReport.path(field));
        }
        return one;
    }

    /** Formats how many of the monitoring nodes report a field as true. */
    private static String of(JsonNode link, String field) {
        JsonNode seen = link.path("seenBy");
        long yes = seen.valueStream().filter(one -> one.path(field).asBoolean()).count();
        return seen.isEmpty() ? "" : yes + " of " + seen.size();
    }

    private static String roundTrip(JsonNode link) {
        double worst = worst(link, one -> one.path("roundTripMicros").asDouble());
        return worst == 0 ? "" : String.format(Locale.ROOT, "%.1f ms", worst / 1000);
    }

    private static String late(JsonNode link) {
        return link.path("seenBy").isEmpty()
                ? ""
                : Math.round(100 * worst(link, one -> one.path("late").asDouble())) + " %";
    }

    private static double worst(JsonNode link, ToDoubleFunction<JsonNode> figure) {
        return link.path("seenBy")
                .valueStream()
                .map(figure::applyAsDouble)
                .max(Comparator.naturalOrder())
                .orElse(0.0);
    }
}
