package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
            description = "Directory on the active master, URL, or 'deb URL SUITE COMPONENT'. Defaults to"
                    + " the last upgrade's source.")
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
        ObjectNode request = ApiRequests.body(
                "source",
                source,
                "version",
                version,
                "back",
                back,
                "nodes",
                nodes,
                "skip",
                skip,
                "nodeTimeoutSeconds",
                timeout.toSeconds());
        JsonNode plan = connection.client().post(UPGRADE + ":plan", request).json();
        OutputPrinter output = connection.output();
        String target = CellFormatter.text(plan.path("version"));
        if (plan.path("steps").isEmpty()) {
            output.done(plan, "Nothing to do: no selected node needs Covey %s.".formatted(target));
            return;
        }
        if (!output.isMachineReadable()) {
            output.lines(new TextTable(
                            TableColumn.at("NODE", "/name"),
                            TableColumn.at("ROLE", "/role"),
                            TableColumn.at("FROM", "/version"),
                            new TableColumn("TO", _ -> target))
                    .lines(plan.path("steps")));
            plan.path("notes").forEach(note -> output.note(CellFormatter.text(note)));
        } else if (planOnly) {
            output.document(plan);
        }
        if (!plan.path("obstacles").isEmpty()) {
            throw new CliException(ExitCode.CONFLICT, join(plan.path("obstacles"), " "));
        }
        if (!planOnly) {
            follower.tolerateRestarts(timeout.plusMinutes(3));
            follower.await(
                    connection,
                    connection
                            .client()
                            .post(UPGRADE, request.put("version", target))
                            .json(),
                    clock);
            if (follower.waitOptions.wait) {
                output.note(
                        "Done. " + levelText(connection.client().get(UPGRADE).json()));
            }
        }
    }

    @Command(name = "status", description = "Shows each node's version and the feature level.")
    void status(@Mixin GlobalOptions options) {
        JsonNode state = options.client().get(UPGRADE).json();
        OutputPrinter output = options.output();
        output.list(
                state,
                new TextTable(
                        TableColumn.at("NODE", "/name"),
                        TableColumn.at("ROLE", "/role"),
                        TableColumn.at("STATE", "/state"),
                        TableColumn.at("VERSION", "/version")),
                "There are no nodes.");
        if (!output.isMachineReadable()) {
            output.note(
                    state.has("operation")
                            ? "An upgrade is running: covey operation show "
                                    + CellFormatter.text(state.path("operation"))
                            : levelText(state));
        }
    }

    @Command(name = "finalize", description = "Enables the new version's features. Afterwards you cannot go back.")
    void raiseLevel(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        JsonNode next = options.client().get(UPGRADE).json().path("next");
        if (!next.path("waitingFor").isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "Not all nodes are upgraded yet. Upgrade or remove: %s."
                            .formatted(join(next.path("waitingFor"), ", ")));
        }
        if (!next.isMissingNode()) {
            confirm.ask("Raise the feature level to %d, after which no node can go back to a version before %s"
                    .formatted(next.path("level").asInt(), CellFormatter.text(next.path("minVersion"))));
            options.client().post(UPGRADE + ":finalize", ApiRequests.body());
        }
        JsonNode state = options.client().get(UPGRADE).json();
        options.output().done(state, levelText(state));
    }

    private static String levelText(JsonNode state) {
        String level = "Feature level %d".formatted(state.path("featureLevel").asInt());
        JsonNode next = state.path("next");
        if (next.isMissingNode()) {
            return level + ": all features are enabled.";
        }
        String features = CellFormatter.text(next.path("features"));
        return next.path("waitingFor").isEmpty()
                ? "%s. 'covey upgrade finalize' enables %s, and rules out going back.".formatted(level, features)
                : "%s. New features (%s) wait for: %s.".formatted(level, features, join(next.path("waitingFor"), ", "));
    }

    private static String join(JsonNode texts, String separator) {
        return texts.valueStream().map(CellFormatter::text).collect(Collectors.joining(separator));
    }
}
