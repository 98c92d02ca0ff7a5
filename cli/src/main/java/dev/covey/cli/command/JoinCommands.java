package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Creates, lists and revokes join strings for {@code covey join-info}. */
final class JoinCommands {

    static final String ALL = "join-strings";

    private JoinCommands() {}

    /** The options of {@code covey join-info}. */
    static final class Wish {
        @Option(
                names = "--role",
                paramLabel = "ROLE",
                description =
                        "Role of the new node: worker (default), master, master,worker, witness or"
                                + " observer.")
        String role = "worker";

        @Option(
                names = "--ttl",
                paramLabel = "DURATION",
                description = "How long the join string is valid. Defaults to 1h.")
        String ttl = "1h";

        @Option(
                names = "--uses",
                paramLabel = "N",
                description = "Number of machines that can join with the string. Defaults to 1.")
        int uses = 1;

        @Option(
                names = "--cidr",
                paramLabel = "NETWORK",
                description = "Accept joins only from this address range.")
        @Nullable String cidr;

        @Option(
                names = "--approval",
                description = "Require 'covey node approve' for each machine.")
        boolean approval;

        @Option(names = "--list", description = "List existing join strings.")
        boolean list;

        @Option(names = "--pending", description = "List machines that are waiting for approval.")
        boolean pending;

        @Option(
                names = "--revoke",
                paramLabel = "ID",
                description = "Revoke a join string instead.")
        @Nullable String revoke;
    }

    static void joinInfo(Connection connection, Wish wish) {
        if (wish.list) {
            print(connection);
            return;
        }
        if (wish.pending) {
            Waiting.print(connection);
            return;
        }
        if (wish.revoke != null) {
            connection.client().delete(Api.of(ALL, wish.revoke));
            connection.output().gone(wish.revoke, "Join string " + wish.revoke + " revoked.");
            return;
        }
        var body =
                Api.body(
                        "role", wish.role,
                        "ttlSeconds", Api.span(wish.ttl).toSeconds(),
                        "uses", wish.uses,
                        "cidr", wish.cidr,
                        "approval", wish.approval ? true : null);
        var made = connection.client().post(Api.of(ALL), body).json();
        if (connection.output().machine()) {
            connection.output().document(made);
            return;
        }
        connection.output().note("On the new server, as root:\n");
        connection.output().note("  " + Cells.text(made.path("command")) + "\n");
        connection
                .output()
                .note("If Covey is already installed, run 'covey join' with this join string:");
        connection.output().value(Cells.text(made.path("joinString")));
    }

    private static String approval(JsonNode string) {
        int waiting = Waiting.of(string).size();
        String needed = string.path("approval").asBoolean(false) ? "needed" : "";
        return waiting == 0 ? needed : needed + ", " + waiting + " waiting";
    }

    private static void print(Connection connection) {
        Table table =
                new Table(
                        Column.at("ID", "/id"),
                        Column.at("ROLES", "/roles"),
                        Column.time("EXPIRES", "/expiresAt"),
                        Column.at("USES", "/uses"),
                        Column.at("USED BY", "/status/usedBy"),
                        new Column("APPROVAL", JoinCommands::approval));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no join strings.");
    }
}
