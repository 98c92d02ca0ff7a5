package dev.covey.cli.command;

import dev.covey.cli.client.ApiReply;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** The {@code covey quorum} commands. */
@Command(name = "quorum", description = "Shows and recovers the masters' quorum.")
public final class QuorumCommands {

    private static final TextTable MEMBERS = new TextTable(
            TableColumn.at("NAME", "/name"),
            new TableColumn("ROLE", QuorumCommands::role),
            TableColumn.at("STATE", "/state"),
            TableColumn.at("ZONE", "/zone"),
            TableColumn.at("ADDRESSES", "/addresses"),
            TableColumn.at("LAG", "/lagEntries"),
            TableColumn.at("LAST CONTACT MS", "/lastContactMillis"),
            TableColumn.at("CLOCK AHEAD MS", "/clockAheadMillis"),
            TableColumn.at("ID", "/node"));

    @Command(name = "show", description = "Shows the voters and the fault tolerance.")
    void show(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        StatusReport report = report(globalOptions, options);
        JsonNode masters = report.masters();
        OutputPrinter output = globalOptions.output();
        if (output.isMachineReadable()) {
            output.document(report.withProblems(masters));
        } else {
            List<String> lines =
                    new ArrayList<>(report.answered() ? facts(masters) : List.of(fact("Quorum", line(masters))));
            lines.add("");
            lines.addAll(MEMBERS.lines(masters.path("items")));
            output.lines(lines);
        }
        report.finish(output);
    }

    /** A report that has at least the masters. */
    static StatusReport report(GlobalOptions globalOptions, StatusOptions options) {
        return options.examine(globalOptions).orElseGet(() -> ask(globalOptions, Json.object()));
    }

    /** Asks the one master that was chosen; it cannot tell why a quorum is missing. */
    static StatusReport ask(GlobalOptions globalOptions, JsonNode cluster) {
        ApiReply reply = globalOptions.client().get(ApiRequests.of("masters"));
        JsonNode masters = reply.json();
        List<String> problems = new ArrayList<>();
        reply.staleSeconds().ifPresent(s -> problems.add("This answer may be " + s + " s old."));
        if (!masters.at("/quorum/ok").asBoolean(false)) {
            problems.add("This master has no quorum; users are still served. Run 'covey doctor' on any"
                    + " node to find the cause. Only if most masters are permanently lost, run"
                    + " 'covey quorum recover' on a surviving one.");
        }
        return new StatusReport(cluster, masters, Json.object(), problems, true);
    }

    private static List<String> facts(JsonNode masters) {
        JsonNode quorum = masters.path("quorum");
        List<String> lines = new ArrayList<>();
        lines.add(fact("Quorum", line(masters)));
        lines.add(fact("Survives", survives(quorum)));
        lines.add(fact("Active master", leader(masters)));
        lines.add(fact("Epoch", CellFormatter.text(masters.path("epoch"))));
        lines.add(fact("Term", CellFormatter.text(masters.path("term"))));
        if (masters.has("electionTimeoutMillis")) {
            long millis = masters.path("electionTimeoutMillis").asLong(0);
            lines.add(fact("Timeouts", "election " + millis + " ms, heartbeat " + millis / 10 + " ms"));
        }
        lines.add(fact("Log", "committed up to " + CellFormatter.text(masters.path("committed"))));
        lines.add(fact("Revision", CellFormatter.text(masters.path("revision"))));
        lines.add(fact("Membership", masters.path("changing").asBoolean(false) ? "changing" : "settled"));
        JsonNode recovered = masters.path("recovered");
        if (recovered.isObject()) {
            lines.add(fact("Recovered", recovered(recovered)));
        }
        lines.add(fact("Cluster time", CellFormatter.time(masters.path("at"))));
        return lines;
    }

    private static String recovered(JsonNode recovered) {
        String without = CellFormatter.text(recovered.path("without"));
        return "epoch %s started on %s at %s by %s%s"
                .formatted(
                        CellFormatter.text(recovered.path("epoch")),
                        CellFormatter.text(recovered.path("on")),
                        CellFormatter.time(recovered.path("at")),
                        CellFormatter.text(recovered.path("by")),
                        without.isEmpty() ? "" : ", without " + without);
    }

    /** Formats one labeled status line. */
    static String fact(String name, String text) {
        return "%-15s %s".formatted(name, text);
    }

    /** Formats the quorum status with vote counts. Only a leader knows which voters are reachable. */
    static String line(JsonNode masters) {
        JsonNode quorum = masters.path("quorum");
        if (quorum.has("summary")) {
            return CellFormatter.text(quorum.path("summary"));
        }
        String led = CellFormatter.text(masters.path("leader")).isEmpty()
                ? "this master knows no leader; %s have votes, %s needed"
                        .formatted(CellFormatter.text(quorum.path("voters")), CellFormatter.text(quorum.path("needed")))
                : "%s of %s votes available, %s needed"
                        .formatted(
                                CellFormatter.text(quorum.path("reached")),
                                CellFormatter.text(quorum.path("voters")),
                                CellFormatter.text(quorum.path("needed")));
        return "%s (%s)".formatted(quorum.path("ok").asBoolean(false) ? "yes" : "NO", led);
    }

    /** Describes how many more failures the quorum tolerates. */
    static String survives(JsonNode quorum) {
        if (!quorum.path("ok").asBoolean(false)) {
            return "writes are blocked until a majority elects a leader";
        }
        int mayLose = quorum.path("mayLose").asInt(0);
        if (mayLose == 0) {
            return "no further loss of a vote";
        }
        String zones = CellFormatter.text(quorum.path("fatalZones"));
        return "the loss of %d more vote%s%s"
                .formatted(mayLose, mayLose == 1 ? "" : "s", zones.isEmpty() ? "" : ", but not of zone " + zones);
    }

    /** The name of the active master. */
    static String leader(JsonNode masters) {
        for (JsonNode master : masters.path("items")) {
            if (master.path("state").asString("").equals("active")) {
                return CellFormatter.text(master.path("name"));
            }
        }
        return masters.at("/quorum/certain").asBoolean(false) ? "none" : "unknown";
    }

    private static String role(JsonNode member) {
        if (!member.has("voter")) {
            return "";
        }
        String quorumRole = member.path("voter").asBoolean(false) ? "voter" : "learner";
        if (member.path("observer").asBoolean(false)) {
            return "observer";
        }
        return member.path("witness").asBoolean(false) ? "witness, " + quorumRole : quorumRole;
    }
}
