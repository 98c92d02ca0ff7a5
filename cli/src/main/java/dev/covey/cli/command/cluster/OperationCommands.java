package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.BulkSender;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.ResourceColumns;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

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
        TextTable<Api.Operation> table = new TextTable<>(
                Api.Operation::of,
                operation -> new TableRow()
                        .text("ID", operation.id())
                        .text("TYPE", operation.type())
                        .text("SUBJECT", operation.subject())
                        .text("STATE", operation.status().state())
                        .text("BY", operation.actor())
                        .time("STARTED", operation.createdAt()));
        Api.OperationList answer = Api.OperationList.of(options.client().list(ApiRequests.of(ALL)));
        List<Api.Operation> oldestFirst = answer.items().stream()
                .sorted(Comparator.comparing(
                        item -> Instant.parse(item.createdAtJson().asString(Instant.EPOCH.toString()))))
                .toList();
        options.output().list(answer.items(oldestFirst), table, "There are no operations.");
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
        Api.Operation operation = Api.Operation.of(options.client().get(ApiRequests.of(ALL, id)));
        summary().show(options.output(), operation);
        if (options.output().isMachineReadable()) {
            return;
        }
        options.output().value("");
        TextTable<Api.Operation.Status.Stage> stages = new TextTable<>(
                Api.Operation.Status.Stage::of,
                stage -> new TableRow()
                        .text("STAGE", stage.name())
                        .text("STATE", stage.state())
                        .text("MESSAGE", stage.message()));
        options.output().lines(stages.lines(operation.status().stagesJson()));
        options.output().lines(CellFormatter.texts(operation.status().log()));
    }

    /** Returns the columns of {@code show}. {@code ApiFieldNamesTest} checks their fields against the API. */
    public static ResourceColumns summary() {
        return new ResourceColumns(List.of(
                Column.text("Operation", "{type}[ {subject}]"),
                Column.of("State", "status.state"),
                Column.of("Result", "status.result"),
                Column.of(
                        "Confirm",
                        "confirmation",
                        "{given:code given/code needed} by {until:date}, tries left: {triesLeft}"),
                Column.of("By", "actor"),
                Column.of("Attempt", "attempt")));
    }

    private static void code(GlobalOptions options, String id) {
        Api.OperationCode answer = Api.OperationCode.of(options.client().get(ApiRequests.of(ALL, id) + "/code"));
        if (options.output().isMachineReadable()) {
            options.output().document(answer);
        } else {
            options.output().value(CellFormatter.text(answer.code()));
        }
    }

    @Command(name = "confirm", description = "Confirms an operation with its code.")
    void confirm(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id,
            @Parameters(paramLabel = "CODE", description = "The eight-digit confirmation code.") String code) {
        var confirmed = options.client()
                .post(ApiRequests.of(ALL, id) + ":confirm", new Api.ConfirmOperationRequest().code(code));
        follow.await(options, confirmed, clock);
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
        Api.RetryOperationRequest body = new Api.RetryOperationRequest();
        if (login.given()) {
            JsonNode was = Api.Operation.of(options.client().get(ApiRequests.of(ALL, id)))
                    .parameters();
            String host = was.path("host").asString("");
            body.editServer()
                    .host(host)
                    .port(was.path("port").asInt(22))
                    .user(was.path("user").asString("root"))
                    .hostKey(was.path("hostKey").asString(""));
            login.addTo(Api.ConnectNodeRequest.Server.of(body.server()), host);
        }
        var started = confirm.client(options).post(ApiRequests.of(ALL, id) + ":retry", body);
        if (follow.waitOptions.wait && Api.Operation.of(started).type().equals(OperationSpec.BULK_CHANGE)) {
            var sender = new BulkSender(options, VpnKinds.USER, List.of());
            sender.report(sender.follow(Api.Operation.of(started).id()), "");
            return;
        }
        follow.await(options, started, clock);
    }

    @Command(name = "cancel", description = "Cancels an operation.")
    void cancel(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id) {
        var changed = options.client().post(ApiRequests.of(ALL, id) + ":cancel", Json.object());
        options.output().done(changed, "Operation " + id + " is being cancelled.");
    }
}
