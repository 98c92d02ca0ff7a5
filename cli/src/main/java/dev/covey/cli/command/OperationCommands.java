package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import dev.covey.model.json.Json;
import java.time.InstantSource;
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

    @Command(name = "list", description = "Lists operations.")
    void list(@Mixin Connection connection) {
        print(connection);
    }

    static void print(Connection connection) {
        Table table =
                new Table(
                        Column.at("ID", "/id"),
                        Column.at("TYPE", "/type"),
                        Column.at("SUBJECT", "/subject"),
                        Column.at("STATE", "/status/state"),
                        Column.at("BY", "/actor"),
                        Column.time("STARTED", "/createdAt"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no operations.");
    }

    @Command(name = "show", description = "Shows one operation with its stages and log.")
    void show(
            @Mixin Connection connection,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id,
            @Option(
                            names = "--code",
                            description =
                                    "Print only the confirmation code. Requires root on the active"
                                            + " master.")
                    boolean code) {
        if (code) {
            code(connection, id);
            return;
        }
        ObjectNode operation = Json.readObject(connection.client().get(Api.of(ALL, id)).body());
        if (connection.output().machine()) {
            connection.output().document(operation);
            return;
        }
        ObjectNode brief = operation.deepCopy();
        brief.withObject("status").remove(List.of("stages", "log"));
        connection.output().show(brief);
        Table stages =
                new Table(
                        Column.at("STAGE", "/name"),
                        Column.at("STATE", "/state"),
                        Column.at("MESSAGE", "/message"));
        connection.output().lines(stages.lines(operation.at("/status/stages")));
        connection
                .output()
                .lines(operation.at("/status/log").valueStream().map(Cells::text).toList());
    }

    private static void code(Connection connection, String id) {
        JsonNode answer = connection.client().get(Api.of(ALL, id) + "/code").json();
        if (connection.output().machine()) {
            connection.output().document(answer);
        } else {
            connection.output().value(Cells.text(answer.path("code")));
        }
    }

    @Command(name = "confirm", description = "Confirms an operation with its code.")
    void confirm(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id,
            @Parameters(paramLabel = "CODE", description = "The eight-digit confirmation code.")
                    String code) {
        var confirmed =
                connection.client().post(Api.of(ALL, id) + ":confirm", Api.body("code", code));
        follow.until(connection, confirmed.json(), clock);
    }

    @Command(
            name = "retry",
            description =
                    "Retries a failed operation. SSH credentials are not stored, so provide them"
                            + " again.")
    void retry(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Mixin SshLogin login,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id) {
        ObjectNode body = Api.body();
        if (login.given()) {
            JsonNode was = connection.client().get(Api.of(ALL, id)).json().path("parameters");
            String host = was.path("host").asString("");
            ObjectNode server = body.putObject("server").put("host", host);
            server.put("port", was.path("port").asInt(22));
            server.put("user", was.path("user").asString("root"));
            server.put("hostKey", was.path("hostKey").asString(""));
            login.addTo(server, host);
        }
        var started = connection.client().post(Api.of(ALL, id) + ":retry", body).json();
        follow.until(connection, started, clock);
    }

    @Command(name = "cancel", description = "Cancels an operation.")
    void cancel(
            @Mixin Connection connection,
            @Parameters(paramLabel = "OPERATION", description = "The operation's id.") String id) {
        var changed = connection.client().post(Api.of(ALL, id) + ":cancel", Api.body());
        connection.output().done(changed.json(), "Operation " + id + " is being cancelled.");
    }
}
