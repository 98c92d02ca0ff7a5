package dev.covey.cli.command;

import static dev.covey.cli.command.QuorumCommands.fact;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.EventStreamReader;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Implements the cluster-wide commands {@code status}, {@code masters}, {@code top} and {@code events}. */
final class OverviewCommands {

    private OverviewCommands() {}

    static void status(GlobalOptions globalOptions, StatusOptions options) {
        StatusReport report = options.examine(globalOptions).orElseGet(() -> ask(globalOptions));
        OutputPrinter output = globalOptions.output();
        if (output.isMachineReadable()) {
            ObjectNode both = Json.object();
            both.set("cluster", report.cluster());
            both.set("masters", report.masters());
            output.document(report.withProblems(both));
        } else {
            output.lines(facts(report.cluster(), report.masters()));
            report.cluster().at("/status/warnings").forEach(w -> output.note("Warning: " + CellFormatter.text(w)));
        }
        report.finish(output);
    }

    private static StatusReport ask(GlobalOptions globalOptions) {
        return QuorumCommands.ask(
                globalOptions, globalOptions.client().get(ApiRequests.cluster()).json());
    }

    private static List<String> facts(JsonNode c, JsonNode masters) {
        List<String> lines = new ArrayList<>();
        lines.add(fact("Cluster", text(c, "/name") + "  " + text(c, "/id")));
        lines.add(fact("State", state(c)));
        if (!text(masters, "/epoch").isEmpty()) {
            lines.add(fact("Epoch", text(masters, "/epoch")));
        }
        lines.add(fact("Active master", QuorumCommands.leader(masters)));
        lines.add(fact("Quorum", QuorumCommands.line(masters)));
        if (c.has("counts")) {
            lines.add(fact("Survives", QuorumCommands.survives(masters.path("quorum"))));
            lines.add(fact("Nodes", "%s, %s%s".formatted(count(c, "master"), witnesses(masters), count(c, "worker"))));
            lines.add(fact(
                    "VPN",
                    "%s, %s, %s, %s online"
                            .formatted(
                                    count(c, "inbound"),
                                    count(c, "route"),
                                    count(c, "user"),
                                    c.at("/counts/online").asLong(0))));
        }
        if (c.has("database")) {
            lines.add(fact("Database", database(c.path("database"))));
        }
        return lines;
    }

    private static String database(JsonNode database) {
        long used = database.path("usedBytes").asLong(0) >> 20;
        long limit = database.path("limitBytes").asLong(0) >> 20;
        return "%d of %d MiB used, %d MiB free; limited by the memory of '%s'"
                .formatted(used, limit, Math.max(0, limit - used), text(database, "/limitedBy"));
    }

    private static String text(JsonNode node, String pointer) {
        return CellFormatter.text(node.at(pointer));
    }

    private static String state(JsonNode cluster) {
        String why = text(cluster, "/status/why");
        return text(cluster, "/status/state") + (why.isEmpty() ? "" : ": " + why);
    }

    /** Formats the witness count; empty if there are none. */
    private static String witnesses(JsonNode masters) {
        long count = masters.path("items")
                .valueStream()
                .filter(each -> each.path("witness").asBoolean(false))
                .count();
        return count == 0 ? "" : PluralForms.count(count, "witness", "witnesses") + ", ";
    }

    private static String count(JsonNode cluster, String noun) {
        return PluralForms.count(cluster.path("counts").path(noun + "s").asLong(0), noun);
    }

    static void masters(GlobalOptions globalOptions, StatusOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("STATE", "/state"),
                TableColumn.at("VOTER", "/voter"),
                TableColumn.at("ZONE", "/zone"),
                TableColumn.at("LAG", "/lagEntries"),
                TableColumn.at("LAST CONTACT MS", "/lastContactMillis"));
        StatusReport report = QuorumCommands.report(globalOptions, options);
        globalOptions.output().list(report.withProblems(report.masters()), table, "There are no masters.");
        report.finish(globalOptions.output());
    }

    static void top(GlobalOptions globalOptions) {
        Map<String, String> names = new HashMap<>();
        globalOptions
                .client()
                .list(ApiRequests.of(NodeCommands.ALL))
                .path("items")
                .forEach(node -> names.put(node.path("id").asString(""), CellFormatter.text(node.path("name"))));
        TextTable table = new TextTable(
                new TableColumn("NODE", m -> names.getOrDefault(m.path("node").asString(""), "")),
                new TableColumn("CPU", m -> CellFormatter.percent(m.path("cpu"))),
                TableColumn.bytes("MEMORY", "/memoryUsedBytes"),
                TableColumn.bytes("OF", "/memoryTotalBytes"),
                TableColumn.bytes("IN/S", "/rxBytesPerSecond"),
                TableColumn.bytes("OUT/S", "/txBytesPerSecond"),
                TableColumn.at("ONLINE", "/online"));
        globalOptions
                .output()
                .list(globalOptions.client().list(ApiRequests.of("metrics")), table, "No node has reported metrics.");
    }

    static void events(GlobalOptions globalOptions, boolean follow, int last) {
        if (follow) {
            follow(globalOptions, last);
            return;
        }
        TextTable table = new TextTable(
                TableColumn.time("AT", "/createdAt"),
                TableColumn.at("SEVERITY", "/severity"),
                TableColumn.at("TEXT", "/text"));
        globalOptions
                .output()
                .list(globalOptions.client().list(ApiRequests.of("events"), last), table, "There are no events.");
    }

    private static void follow(GlobalOptions globalOptions, int last) {
        Deque<String> before = new ArrayDeque<>();
        boolean synced = false;
        try (EventStreamReader events =
                new EventStreamReader(globalOptions.client().events(ApiRequests.of("events") + "?watch=true"))) {
            for (var event = events.next(); event.isPresent(); event = events.next()) {
                String name = event.get().name();
                if (name.equals("synced")) {
                    before.forEach(globalOptions.output()::value);
                    synced = true;
                } else if (name.equals("put") && synced) {
                    globalOptions
                            .output()
                            .value(line(globalOptions.output(), event.get().item()));
                } else if (name.equals("put")) {
                    before.addLast(line(globalOptions.output(), event.get().item()));
                    if (before.size() > last) {
                        before.removeFirst();
                    }
                }
            }
        } catch (IOException e) {
            // handled like the end of the stream
        }
        throw new CliException(
                ExitCode.UNAVAILABLE,
                "The event stream was interrupted. Check that the master is running, then try" + " again.");
    }

    /** Formats an event as one line of text, or of JSON for machine-readable output. */
    private static String line(OutputPrinter output, JsonNode event) {
        return output.isMachineReadable()
                ? event.toString()
                : "%s  %-7s  %s"
                        .formatted(
                                CellFormatter.time(event.at("/createdAt")),
                                text(event, "/severity"),
                                text(event, "/text"));
    }
}
