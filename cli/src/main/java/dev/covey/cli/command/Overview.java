package dev.covey.cli.command;

import static dev.covey.cli.command.QuorumCommands.fact;

import dev.covey.cli.client.EventStream;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Output;
import dev.covey.cli.output.Table;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements the cluster-wide commands {@code status}, {@code masters}, {@code top} and {@code
 * events}.
 */
final class Overview {

    private Overview() {}

    static void status(Connection connection, StatusOptions options) {
        StatusReport report = options.examine(connection).orElseGet(() -> ask(connection));
        Output output = connection.output();
        if (output.machine()) {
            ObjectNode both = Json.object();
            both.set("cluster", report.cluster());
            both.set("masters", report.masters());
            output.document(report.withProblems(both));
        } else {
            output.lines(facts(report.cluster(), report.masters()));
            report.cluster()
                    .at("/status/warnings")
                    .forEach(w -> output.note("Warning: " + Cells.text(w)));
        }
        report.finish(output);
    }

    private static StatusReport ask(Connection connection) {
        return QuorumCommands.ask(connection, connection.client().get(Api.cluster()).json());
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
            lines.add(
                    fact(
                            "Nodes",
                            "%s masters, %s%s workers"
                                    .formatted(
                                            count(c, "masters"),
                                            witnesses(masters),
                                            count(c, "workers"))));
            lines.add(
                    fact(
                            "VPN",
                            "%s inbounds, %s routes, %s users, %s online"
                                    .formatted(
                                            count(c, "inbounds"),
                                            count(c, "routes"),
                                            count(c, "users"),
                                            count(c, "online"))));
        }
        return lines;
    }

    private static String text(JsonNode node, String pointer) {
        return Cells.text(node.at(pointer));
    }

    private static String state(JsonNode cluster) {
        String why = text(cluster, "/status/why");
        return text(cluster, "/status/state") + (why.isEmpty() ? "" : ": " + why);
    }

    /** Formats the witness count; empty if there are none. */
    private static String witnesses(JsonNode masters) {
        long count =
                masters.path("items")
                        .valueStream()
                        .filter(each -> each.path("witness").asBoolean(false))
                        .count();
        return count == 0 ? "" : count + (count == 1 ? " witness, " : " witnesses, ");
    }

    private static String count(JsonNode cluster, String what) {
        return Cells.text(cluster.path("counts").path(what));
    }

    static void masters(Connection connection, StatusOptions options) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("STATE", "/state"),
                        Column.at("VOTER", "/voter"),
                        Column.at("ZONE", "/zone"),
                        Column.at("LAG", "/lagEntries"),
                        Column.at("LAST CONTACT MS", "/lastContactMillis"));
        StatusReport report = QuorumCommands.report(connection, options);
        connection
                .output()
                .list(report.withProblems(report.masters()), table, "There are no masters.");
        report.finish(connection.output());
    }

    static void top(Connection connection) {
        Table table =
                new Table(
                        Column.at("NODE", "/nodeName"),
                        new Column("CPU", m -> Cells.percent(m.path("cpu"))),
                        Column.bytes("MEMORY", "/memoryUsedBytes"),
                        Column.bytes("OF", "/memoryTotalBytes"),
                        Column.bytes("IN/S", "/rxBytesPerSecond"),
                        Column.bytes("OUT/S", "/txBytesPerSecond"),
                        Column.at("ONLINE", "/online"));
        connection
                .output()
                .list(
                        connection.client().list(Api.of("metrics")),
                        table,
                        "No node has reported metrics.");
    }

    static void events(Connection connection, boolean follow, int last) {
        if (follow) {
            follow(connection, last);
            return;
        }
        Table table =
                new Table(
                        Column.time("AT", "/createdAt"),
                        Column.at("SEVERITY", "/severity"),
                        Column.at("TEXT", "/text"));
        connection
                .output()
                .list(
                        connection.client().list(Api.of("events"), last),
                        table,
                        "There are no events.");
    }

    private static void follow(Connection connection, int last) {
        Deque<String> before = new ArrayDeque<>();
        boolean synced = false;
        try (EventStream events =
                new EventStream(connection.client().events(Api.of("events") + "?watch=true"))) {
            for (var event = events.next(); event.isPresent(); event = events.next()) {
                String name = event.get().name();
                if (name.equals("synced")) {
                    before.forEach(connection.output()::value);
                    synced = true;
                } else if (name.equals("put") && synced) {
                    connection.output().value(line(connection.output(), event.get().item()));
                } else if (name.equals("put")) {
                    before.addLast(line(connection.output(), event.get().item()));
                    if (before.size() > last) {
                        before.removeFirst();
                    }
                }
            }
        } catch (IOException e) {
            // handled like the end of the stream
        }
        throw new Refusal(
                ExitCode.UNAVAILABLE,
                "The event stream was interrupted. Check that the master is running, then try"
                        + " again.");
    }

    /** Formats an event as one line of text, or of JSON for machine-readable output. */
    private static String line(Output output, JsonNode event) {
        return output.machine()
                ? event.toString()
                : "%s  %-7s  %s"
                        .formatted(
                                Cells.time(event.at("/createdAt")),
                                text(event, "/severity"),
                                text(event, "/text"));
    }
}
