package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.ResourceColumns;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.KindDescription.Column;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey operation} commands. */
@Command(name = "operation", description = "Shows and controls long-running operations.")
public final class OperationCommands {

    private static final String ALL = "operations";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public OperationCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists operations, the newest last.")
    void list(@Mixin GlobalOptions options) {
        print(options);
    }

    static void print(GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("ID", "/id"),
                TableColumn.at("TYPE", "/type"),
                TableColumn.at("SUBJECT", "/subject"),
                TableColumn.at("STATE", "/status/state"),
                TableColumn.at("BY", "/actor"),
                TableColumn.time("STARTED", "/createdAt"));
        ObjectNode answer =
                options.client().list(ApiRequests.of(ALL)).deepCopy().asObject();
        List<JsonNode> oldestFirst = answer.path("items")
                .valueStream()
                .sorted(Comparator.comparing(
                        item -> Instant.parse(item.path("createdAt").asString(Instant.EPOCH.toString()))))
                .toList();
        answer.putArray("items").addAll(oldestFirst);
        options.output().list(answer, table, "There are no operations.");
    }

    @Command(name = "show", description = "Shows one operation with its stages and log.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id,
            @Option(
                            names = "--code",
                            description = "Print only the confirmation code. Requires root on the active" + " master.")
                    boolean code) {
        if (code) {
            code(options, id);
            return;
        }
        JsonNode operation = options.client().get(ApiRequests.of(ALL, id)).json();
        new ResourceColumns(List.of(
                        Column.text("Operation", "{type}[ {subject}]"),
                        Column.of("State", "status.state"),
                        Column.of("Result", "status.result"),
                        Column.of(
                                "Confirm",
                                "confirmation",
                                "{given:code given/code needed} by {until:date}, tries left: {triesLeft}"),
                        Column.of("By", "actor"),
                        Column.of("Attempt", "attempt")))
                .show(options.output(), operation);
        if (options.output().isMachineReadable()) {
            return;
        }
        options.output().value("");
        TextTable stages = new TextTable(
                TableColumn.at("STAGE", "/name"),
                TableColumn.at("STATE", "/state"),
                TableColumn.at("MESSAGE", "/message"));
        options.output().lines(stages.lines(operation.at("/status/stages")));
        options.output()
                .lines(operation
                        .at("/status/log")
                        .valueStream()
                        .map(CellFormatter::text)
                        .toList());
    }

    private static void code(GlobalOptions options, String id) {
        JsonNode answer =
                options.client().get(ApiRequests.of(ALL, id) + "/code").json();
        if (options.output().isMachineReadable()) {
            options.output().document(answer);
        } else {
            options.output().value(CellFormatter.text(answer.path("code")));
        }
    }

    @Command(name = "confirm", description = "Confirms an operation with its code.")
    void confirm(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id,
            @Parameters(paramLabel = "CODE", description = "The eight-digit confirmation code.") String code) {
        var confirmed = options.client().post(ApiRequests.of(ALL, id) + ":confirm", ApiRequests.body("code", code));
        follow.await(options, confirmed.json(), clock);
    }

    @Command(
            name = "retry",
            description = "Retries a failed operation. SSH credentials are not stored, so provide them" + " again.")
    void retry(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin SshLoginOptions login,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id) {
        ObjectNode body = ApiRequests.body();
        if (login.given()) {
            JsonNode was = options.client().get(ApiRequests.of(ALL, id)).json().path("parameters");
            String host = was.path("host").asString("");
            ObjectNode server = body.putObject("server").put("host", host);
            server.put("port", was.path("port").asInt(22));
            server.put("user", was.path("user").asString("root"));
            server.put("hostKey", was.path("hostKey").asString(""));
            login.addTo(server, host);
        }
        var started = confirm.client(options)
                .post(ApiRequests.of(ALL, id) + ":retry", body)
                .json();
        follow.await(options, started, clock);
    }

    @Command(name = "cancel", description = "Cancels an operation.")
    void cancel(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id) {
        var changed = options.client().post(ApiRequests.of(ALL, id) + ":cancel", ApiRequests.body());
        options.output().done(changed.json(), "Operation " + id + " is being cancelled.");
    }
}
