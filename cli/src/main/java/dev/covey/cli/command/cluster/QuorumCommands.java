package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.command.StatusReport;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code covey quorum} commands. */
@Command(name = "quorum", description = "Shows and recovers the masters' quorum.")
public final class QuorumCommands {

    private static final TextTable<Api.Masters.Item> MEMBERS = new TextTable<>(
            Api.Masters.Item::of,
            member -> new TableRow()
                    .text("NAME", member.name())
                    .text("ROLE", role(member))
                    .text("STATE", member.state())
                    .text("ZONE", member.zone())
                    .text("ADDRESSES", member.addresses())
                    .text("LAG", member.lagEntriesJson())
                    .text("LAST CONTACT MS", member.lastContactMillisJson())
                    .text("CLOCK AHEAD MS", member.clockAheadMillisJson())
                    .text("ID", member.node()));

    @Command(name = "show", description = "Shows the voters and the fault tolerance.")
    void show(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        StatusReport report = report(globalOptions, options);
        Api.Masters masters = Api.Masters.of(report.masters());
        OutputPrinter output = globalOptions.output();
        if (output.isMachineReadable()) {
            output.document(report.withProblems(report.masters()));
        } else {
            List<String> lines =
                    new ArrayList<>(report.answered() ? facts(masters) : List.of(fact("Quorum", line(masters))));
            lines.add("");
            lines.addAll(MEMBERS.lines(masters.itemsJson()));
            output.lines(lines);
        }
        report.finish(output);
    }

    /** A report that has at least the masters. */
    static StatusReport report(GlobalOptions globalOptions, StatusOptions options) {
        return options.examine(globalOptions).orElseGet(() -> ask(globalOptions, new Api.Cluster()));
    }

    /** Asks the one master that was chosen; it cannot tell why a quorum is missing. */
    static StatusReport ask(GlobalOptions globalOptions, Api.Cluster cluster) {
        ApiReply reply = globalOptions.client().get(ApiRequests.of("masters"));
        Api.Masters masters = Api.Masters.of(reply);
        List<String> problems = new ArrayList<>();
        reply.staleSeconds().ifPresent(s -> problems.add("This answer may be " + s + " s old."));
        if (!masters.quorum().ok()) {
            problems.add("This master has no quorum; users are still served. Run 'covey doctor' on any"
                    + " node to find the cause. Only if most masters are permanently lost, run"
                    + " 'covey quorum recover' on a surviving one.");
        }
        return new StatusReport(cluster.json(), masters.json(), Json.object(), problems, true);
    }

    private static List<String> facts(Api.Masters masters) {
        Api.Masters.Quorum quorum = masters.quorum();
        List<String> lines = new ArrayList<>();
        lines.add(fact("Quorum", line(masters)));
        lines.add(fact("Survives", survives(quorum)));
        lines.add(fact("Active master", leader(masters)));
        lines.add(fact("Epoch", CellFormatter.text(masters.epoch())));
        lines.add(fact("Term", CellFormatter.text(masters.termJson())));
        if (masters.hasElectionTimeoutMillis()) {
            long millis = masters.electionTimeoutMillis();
            lines.add(fact("Timeouts", "election " + millis + " ms, heartbeat " + millis / 10 + " ms"));
        }
        lines.add(fact("Log", "committed up to " + CellFormatter.text(masters.committedJson())));
        lines.add(fact("Revision", CellFormatter.text(masters.revisionJson())));
        lines.add(fact("Membership", masters.changing() ? "changing" : "settled"));
        if (masters.hasRecovered()) {
            lines.add(fact("Recovered", recovered(masters.recovered())));
        }
        lines.add(fact("Cluster time", CellFormatter.time(masters.at())));
        return lines;
    }

    private static String recovered(Api.Masters.Recovered recovered) {
        String without = CellFormatter.text(recovered.without());
        return "epoch %s started on %s at %s by %s%s"
                .formatted(
                        CellFormatter.text(recovered.epoch()),
                        CellFormatter.text(recovered.on()),
                        CellFormatter.time(recovered.at()),
                        CellFormatter.text(recovered.by()),
                        without.isEmpty() ? "" : ", without " + without);
    }

    /** Formats one labeled status line. */
    static String fact(String name, String text) {
        return "%-15s %s".formatted(name, text);
    }

    /** Formats the quorum status with vote counts. Only a leader knows which voters are reachable. */
    static String line(Api.Masters masters) {
        Api.Masters.Quorum quorum = masters.quorum();
        if (quorum.json().has(StatusReport.SUMMARY)) {
            return CellFormatter.text(quorum.json().path(StatusReport.SUMMARY));
        }
        String led = CellFormatter.text(masters.leader()).isEmpty()
                ? "this master knows no leader; %s have votes, %s needed"
                        .formatted(CellFormatter.text(quorum.votersJson()), CellFormatter.text(quorum.neededJson()))
                : "%s of %s votes available, %s needed"
                        .formatted(
                                CellFormatter.text(quorum.reachedJson()),
                                CellFormatter.text(quorum.votersJson()),
                                CellFormatter.text(quorum.neededJson()));
        return "%s (%s)".formatted(quorum.ok() ? "yes" : "NO", led);
    }

    /** Describes how many more failures the quorum tolerates. */
    static String survives(Api.Masters.Quorum quorum) {
        if (!quorum.ok()) {
            return "writes are blocked until a majority elects a leader";
        }
        long mayLose = quorum.mayLose();
        if (mayLose == 0) {
            return "no further loss of a vote";
        }
        String zones = CellFormatter.text(quorum.fatalZones());
        return "the loss of %d more vote%s%s"
                .formatted(mayLose, mayLose == 1 ? "" : "s", zones.isEmpty() ? "" : ", but not of zone " + zones);
    }

    /** The name of the active master. */
    static String leader(Api.Masters masters) {
        for (Api.Masters.Item master : masters.items()) {
            if (master.state().equals("active")) {
                return CellFormatter.text(master.name());
            }
        }
        return masters.quorumJson().path(StatusReport.CERTAIN).asBoolean(false) ? "none" : "unknown";
    }

    private static String role(Api.Masters.Item member) {
        if (!member.hasVoter()) {
            return "";
        }
        String quorumRole = member.voter() ? "voter" : "learner";
        if (member.observer()) {
            return "observer";
        }
        return member.witness() ? "witness, " + quorumRole : quorumRole;
    }
}
