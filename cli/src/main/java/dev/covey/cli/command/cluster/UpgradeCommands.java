package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code covey upgrade} commands that call a master. */
@Command(
        name = "upgrade",
        description = "Upgrades the cluster node by node. Standbys go first and the active master last."
                + " It stops if a node does not come back healthy.")
public final class UpgradeCommands implements Runnable {
    private static final String UPGRADE = ApiRequests.of("upgrade");

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    OperationFollower follower = new OperationFollower();

    @ApiField("source")
    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "Directory on the active master, URL, 'deb URL SUITE COMPONENT', or 'package' for"
                    + " the installed .deb. Defaults to a newer package, or else to the last upgrade's source.")
    @Nullable
    String source;

    @ApiField("version")
    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Version to install. Defaults to the source's newest.")
    @Nullable
    String version;

    @Option(names = "--plan", description = "Show the steps and change nothing.")
    boolean planOnly;

    @Option(names = "--back", description = "Return to the previous version.")
    boolean back;

    @Option(names = "--node", paramLabel = "NODE", description = "Change only this node. Repeatable.")
    @Nullable
    List<String> nodes;

    @Option(names = "--skip", paramLabel = "NODE", description = "Leave this node out. Repeatable.")
    @Nullable
    List<String> skip;

    @Option(
            names = "--node-timeout",
            paramLabel = "DURATION",
            description = "Time for a node to be healthy before it rolls back. Defaults to 3m.")
    String nodeTimeout = "3m";

    private final InstantSource clock;

    /** Creates the commands. */
    public UpgradeCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void run() {
        Duration timeout = ApiRequests.parseDuration(nodeTimeout);
        Api.UpgradeRequest request = new Api.UpgradeRequest()
                .source(source)
                .version(version)
                .back(back)
                .nodes(nodes)
                .skip(skip)
                .nodeTimeoutSeconds(timeout.toSeconds());
        Api.UpgradePlan plan = Api.UpgradePlan.of(connection.client().post(UPGRADE + ":plan", request));
        OutputPrinter output = connection.output();
        String target = CellFormatter.text(plan.version());
        if (plan.steps().isEmpty()) {
            output.done(plan, "Nothing to do: no selected node needs Covey %s.".formatted(target));
            return;
        }
        if (!output.isMachineReadable()) {
            output.lines(new TextTable<>(
                            Api.UpgradePlan.Step::of,
                            step -> new TableRow()
                                    .text("NODE", step.name())
                                    .text("ROLE", step.role())
                                    .text("FROM", step.version())
                                    .text("TO", target))
                    .lines(plan.stepsJson()));
            plan.notes().forEach(note -> output.note(CellFormatter.text(note)));
        } else if (planOnly) {
            output.document(plan);
        }
        if (!plan.obstacles().isEmpty()) {
            throw new CliException(ExitCode.CONFLICT, join(plan.obstacles(), " "));
        }
        if (!planOnly) {

            follower.await(connection, connection.client().post(UPGRADE, request.version(target)), clock);
            if (follower.waitOptions.wait) {
                requireReadableRows(target);
                output.note(
                        "Done. " + levelText(Api.Upgrade.of(connection.client().get(UPGRADE))));
            }
        }
    }

    /** A node can be healthy although its version cannot read every row. */
    private void requireReadableRows(String target) {
        int unreadable = unreadableRows(connection);
        if (unreadable > 0) {
            throw new CliException(
                    ExitCode.FAILED,
                    "The change to Covey %s has ended, but the active master cannot read %s. See 'covey repair list', or return to the other version."
                            .formatted(target, PluralForms.count(unreadable, "stored row")));
        }
    }

    private static int unreadableRows(GlobalOptions options) {
        try {
            return Api.ResourceList.of(options.client().get(ApiRequests.of(RepairCommands.ROWS)))
                    .itemsJson()
                    .size();
        } catch (CliException e) {
            return 0; // the token may cover only upgrades, and the alarm remains
        }
    }

    @Command(name = "status", description = "Shows each node's version and the feature level.")
    void status(@Mixin GlobalOptions options) {
        Api.Upgrade state = Api.Upgrade.of(options.client().get(UPGRADE));
        OutputPrinter output = options.output();
        output.list(
                state,
                new TextTable<>(
                        Api.Upgrade.Item::of,
                        node -> new TableRow()
                                .text("NODE", node.name())
                                .text("ROLE", node.role())
                                .text("STATE", node.state())
                                .text("VERSION", node.version())),
                "There are no nodes.");
        if (!output.isMachineReadable()) {
            output.note(
                    state.hasOperation()
                            ? "An upgrade is running: covey operation show " + CellFormatter.text(state.operation())
                            : levelText(state));
            if (unreadableRows(options) > 0) {
                output.note("Some stored rows are unreadable, so nodes may be missing here. See 'covey repair list'.");
            }
        }
    }

    @Command(name = "finalize", description = "Enables the new version's features. Afterwards you cannot go back.")
    void raiseLevel(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        Api.Upgrade.Next next = Api.Upgrade.of(options.client().get(UPGRADE)).next();
        if (!next.waitingFor().isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "Not all nodes are upgraded yet. Upgrade or remove: %s.".formatted(join(next.waitingFor(), ", ")));
        }
        if (next.exists()) {
            confirm.ask("Enable %s, after which no node can go back to a version before %s"
                    .formatted(CellFormatter.text(next.features()), CellFormatter.text(next.minVersion())));
            options.client().post(UPGRADE + ":finalize", Json.object());
        }
        Api.Upgrade state = Api.Upgrade.of(options.client().get(UPGRADE));
        options.output().done(state, levelText(state));
    }

    private static String levelText(Api.Upgrade state) {
        String level = "Feature level %d".formatted(state.featureLevel());
        Api.Upgrade.Next next = state.next();
        if (!next.exists()) {
            return level + ": all features are enabled.";
        }
        String off = "%s. The cluster is still without %s.".formatted(level, CellFormatter.text(next.features()));
        return next.waitingFor().isEmpty()
                ? off + " Run 'covey upgrade finalize' to enable them. That rules out going back."
                : off
                        + " Upgrade these nodes, and then run 'covey upgrade finalize': %s."
                                .formatted(join(next.waitingFor(), ", "));
    }

    private static String join(List<String> texts, String separator) {
        return CellFormatter.text(String.join(separator, texts));
    }
}
