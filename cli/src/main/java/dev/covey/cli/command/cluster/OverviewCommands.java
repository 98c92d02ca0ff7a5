package dev.covey.cli.command.cluster;

import static dev.covey.cli.command.cluster.QuorumCommands.fact;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.EventStreamReader;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.command.StatusReport;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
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
import java.util.stream.Stream;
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
            Api.Cluster cluster = Api.Cluster.of(report.cluster());
            output.lines(facts(cluster, Api.Masters.of(report.masters())));
            faults(cluster).forEach(fault -> output.lines(lines(fault)));
            cluster.status().warnings().stream()
                    .filter(warning -> faults(cluster).stream()
                            .noneMatch(fault -> fault.message().equals(warning)))
                    .forEach(warning -> output.note("Warning: " + CellFormatter.text(warning)));
        }
        report.finish(output);
    }

    private static StatusReport ask(GlobalOptions globalOptions) {
        return QuorumCommands.ask(
                globalOptions, Api.Cluster.of(globalOptions.client().get(ApiRequests.cluster())));
    }

    private static List<String> facts(Api.Cluster c, Api.Masters masters) {
        List<String> lines = new ArrayList<>();
        lines.add(fact("Cluster", CellFormatter.text(c.name() + "  " + c.id())));
        lines.add(fact("State", state(c)));
        if (!masters.epoch().isEmpty()) {
            lines.add(fact("Epoch", CellFormatter.text(masters.epoch())));
        }
        lines.add(fact("Active master", QuorumCommands.leader(masters)));
        lines.add(fact("Quorum", QuorumCommands.line(masters)));
        if (c.hasCounts()) {
            Api.Cluster.Counts counts = c.counts();
            lines.add(fact("Survives", QuorumCommands.survives(masters.quorum())));
            lines.add(fact(
                    "Nodes",
                    "%s, %s%s"
                            .formatted(
                                    PluralForms.count(counts.masters(), "master"),
                                    witnesses(masters),
                                    PluralForms.count(counts.workers(), "worker"))));
            lines.add(fact(
                    "VPN",
                    "%s, %s, %s, %s online"
                            .formatted(
                                    PluralForms.count(counts.inbounds(), "inbound"),
                                    PluralForms.count(counts.routes(), "route"),
                                    PluralForms.count(counts.users(), "user"),
                                    counts.online())));
        }
        if (c.hasDatabase()) {
            lines.add(fact("Database", database(c.database())));
        }
        return lines;
    }

    private static String database(Api.Database database) {
        long used = database.usedBytes() >> 20;
        long limit = database.limitBytes() >> 20;
        return "%d of %d MiB used, %d MiB free; limited by the memory of '%s'"
                .formatted(used, limit, Math.max(0, limit - used), CellFormatter.text(database.limitedBy()));
    }

    /** A worker is not shown the conditions, and without quorum they are out of date. */
    private static List<Api.HealthCondition> faults(Api.Cluster cluster) {
        return cluster.conditions().stream()
                .filter(each -> each.impact().equals("fault")
                        && cluster.status().state().equals("Degraded"))
                .toList();
    }

    private static List<String> lines(Api.HealthCondition fault) {
        return Stream.of(
                        List.of("", fact(fault.planned() ? "Planned" : "Fault", CellFormatter.text(fault.message()))),
                        detail("since", fault.since().replaceFirst("\\.\\d+", "")),
                        detail("cause", fault.cause()),
                        detail("remedy", fault.remedy()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> detail(String label, String text) {
        return text.isEmpty() ? List.of() : List.of(fact("  " + label, CellFormatter.text(text)));
    }

    private static String state(Api.Cluster cluster) {
        String why = faults(cluster).stream()
                .findFirst()
                .map(Api.HealthCondition::message)
                .orElse(cluster.status().why());
        return CellFormatter.text(cluster.status().state() + (why.isEmpty() ? "" : ": " + why));
    }

    /** Formats the witness count; empty if there are none. */
    private static String witnesses(Api.Masters masters) {
        long count = masters.items().stream().filter(each -> each.witness()).count();
        return count == 0 ? "" : PluralForms.count(count, "witness", "witnesses") + ", ";
    }

    static void masters(GlobalOptions globalOptions, StatusOptions options) {
        TextTable<Api.Masters.Item> table = new TextTable<>(
                Api.Masters.Item::of,
                master -> new TableRow()
                        .text("NAME", master.name())
                        .text("STATE", master.state())
                        .text("VOTER", master.voterJson())
                        .text("ZONE", master.zone())
                        .text("LAG", master.lagEntriesJson())
                        .text("LAST CONTACT MS", master.lastContactMillisJson()));
        StatusReport report = QuorumCommands.report(globalOptions, options);
        globalOptions.output().list(report.withProblems(report.masters()), table, "There are no masters.");
        report.finish(globalOptions.output());
    }

    static void top(GlobalOptions globalOptions) {
        Map<String, String> names = new HashMap<>();
        Api.NodeList.of(globalOptions.client().list(ApiRequests.of(NodeCommands.ALL)))
                .items()
                .forEach(node -> names.put(node.id(), CellFormatter.text(node.name())));
        TextTable<Api.Metrics> table = new TextTable<>(
                Api.Metrics::of,
                metrics -> new TableRow()
                        .text("NODE", names.getOrDefault(metrics.node(), ""))
                        .text("CPU", CellFormatter.percent(metrics.cpuJson()))
                        .bytes("MEMORY", metrics.memoryUsedBytesJson())
                        .bytes("OF", metrics.memoryTotalBytesJson())
                        .bytes("IN/S", metrics.rxBytesPerSecondJson())
                        .bytes("OUT/S", metrics.txBytesPerSecondJson())
                        .text("ONLINE", metrics.onlineJson()));
        globalOptions
                .output()
                .list(globalOptions.client().list(ApiRequests.of("metrics")), table, "No node has reported metrics.");
    }

    static void events(GlobalOptions globalOptions, boolean follow, int last) {
        if (follow) {
            follow(globalOptions, last);
            return;
        }
        TextTable<Api.Event> table = new TextTable<>(
                Api.Event::of,
                event -> new TableRow()
                        .time("AT", event.createdAt())
                        .text("SEVERITY", event.severity())
                        .text("TEXT", event.text()));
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
    private static String line(OutputPrinter output, JsonNode item) {
        Api.Event event = Api.Event.of(item);
        return output.isMachineReadable()
                ? item.toString()
                : "%s  %-7s  %s"
                        .formatted(
                                CellFormatter.time(event.createdAt()),
                                CellFormatter.text(event.severity()),
                                CellFormatter.text(event.text()));
    }
}
