package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints the nodes' network links and their health for {@code covey links}. */
final class LinkCommands {

    /** What one node reports about a network link of a master. */
    private record LinkReport(String node, Api.Metrics.Link link) {}

    private LinkCommands() {}

    static void print(GlobalOptions options) {
        List<Api.Node> nodes =
                Api.NodeList.of(options.client().list(ApiRequests.of("nodes"))).items();
        List<Api.Metrics> figures = Api.MetricsList.of(options.client().list(ApiRequests.of("metrics")))
                .items();
        Map<String, String> names = new HashMap<>();
        nodes.forEach(node -> names.put(node.id(), CellFormatter.text(node.name())));
        ArrayNode items = Json.object().arrayNode();
        List<TableRow> rows = new ArrayList<>();
        for (Api.Node node : nodes) {
            for (Api.Node.Link link : node.links()) {
                List<LinkReport> reports = figures.stream()
                        .flatMap(from -> from.links().stream()
                                .filter(seen -> seen.master().equals(node.id())
                                        && seen.address().equals(link.address()))
                                .map(seen -> new LinkReport(names.getOrDefault(from.node(), from.node()), seen)))
                        .toList();
                items.add(document(node, link, reports));
                rows.add(row(node, link, reports.stream().map(LinkReport::link).toList()));
            }
        }
        options.output().list(OutputPrinter.items(items), rows, "There are no nodes.");
    }

    private static ObjectNode document(Api.Node node, Api.Node.Link link, List<LinkReport> reports) {
        ObjectNode item = Json.object()
                .put("node", CellFormatter.text(node.name()))
                .set("number", link.numberJson())
                .set("address", link.addressJson())
                .set("priority", link.priorityJson())
                .set("state", node.status().stateJson());
        ArrayNode seenBy = item.putArray("seenBy");
        reports.forEach(report -> seenBy.addObject()
                .put("node", report.node())
                .set("reachable", report.link().reachableJson())
                .set("inUse", report.link().inUseJson())
                .set("roundTripMicros", report.link().roundTripMicrosJson())
                .set("late", report.link().lateJson()));
        return item;
    }

    private static TableRow row(Api.Node node, Api.Node.Link link, List<Api.Metrics.Link> seen) {
        double roundTrip = worst(seen, Api.Metrics.Link::roundTripMicros);
        return new TableRow()
                .text("NODE", node.name())
                .text("LINK", link.numberJson())
                .text("ADDRESS", link.address())
                .text("PRIORITY", link.priorityJson())
                .text("NODE STATE", node.status().state())
                .text("ANSWERS", share(seen, Api.Metrics.Link::reachable))
                .text("USED BY", share(seen, Api.Metrics.Link::inUse))
                .text("ROUND TRIP", roundTrip == 0 ? "" : String.format(Locale.ROOT, "%.1f ms", roundTrip / 1000))
                .text("LATE", seen.isEmpty() ? "" : Math.round(100 * worst(seen, Api.Metrics.Link::late)) + " %");
    }

    private static String share(List<Api.Metrics.Link> seen, Predicate<Api.Metrics.Link> counts) {
        return seen.isEmpty() ? "" : seen.stream().filter(counts).count() + " of " + seen.size();
    }

    private static double worst(List<Api.Metrics.Link> seen, ToDoubleFunction<Api.Metrics.Link> figure) {
        return seen.stream().mapToDouble(figure).max().orElse(0);
    }
}
