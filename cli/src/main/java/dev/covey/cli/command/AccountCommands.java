package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey admin}, {@code token} and {@code audit} commands. */
public final class AccountCommands {

    private AccountCommands() {}

    /** The {@code covey admin} commands. */
    @Command(name = "admin", description = "Manages administrator accounts.")
    public static final class Admins {

        private static final String ALL = "/v1/admins";

        @Command(name = "list", description = "Lists administrators.")
        void list(@Mixin Connection connection) {
            Table table =
                    new Table(
                            Column.at("NAME", "/name"),
                            Column.at("ROLE", "/role"),
                            Column.time("SINCE", "/createdAt"));
            connection
                    .output()
                    .list(connection.client().list(ALL), table, "There are no administrators.");
        }

        @Command(
                name = "create",
                description = "Creates an administrator and prints an initial password.")
        void create(
                @Mixin Connection connection,
                @Parameters(paramLabel = "NAME", description = "Name of the new resource.")
                        String name,
                @Option(
                                names = "--role",
                                paramLabel = "ROLE",
                                defaultValue = "admin",
                                description = "Role: admin (default) or viewer.")
                        String role) {
            var made = connection.client().post(ALL, Api.body("name", name, "role", role)).json();
            password(connection, made, name);
        }

        @Command(name = "reset", description = "Resets an administrator's password.")
        void reset(
                @Mixin Connection connection,
                @Parameters(paramLabel = "ADMIN", description = "The administrator's name.")
                        String name) {
            String path = ALL + "/" + dev.covey.cli.client.Client.part(name) + ":reset";
            password(connection, connection.client().post(path, Api.body()).json(), name);
        }

        private static void password(
                Connection connection, tools.jackson.databind.JsonNode made, String name) {
            if (connection.output().machine()) {
                connection.output().document(made);
                return;
            }
            connection
                    .output()
                    .note("Password for '" + name + "' (must be changed at first login):");
            connection.output().value(Cells.text(made.path("password")));
        }

        @Command(name = "delete", description = "Deletes an administrator and ends their sessions.")
        void delete(
                @Mixin Connection connection,
                @Mixin Confirm confirm,
                @Parameters(paramLabel = "ADMIN", description = "The administrator's name.")
                        String name) {
            confirm.ask("Delete administrator '" + name + "'");
            connection.client().delete(ALL + "/" + dev.covey.cli.client.Client.part(name));
            connection.output().gone(name, "Administrator '" + name + "' deleted.");
        }
    }

    /** The {@code covey token} commands. */
    @Command(name = "token", description = "Manages API tokens.")
    public static final class Tokens {

        private static final String ALL = "/v1/tokens";

        private final InstantSource clock;

        /** Creates the commands with the clock that resolves relative dates. */
        public Tokens(InstantSource clock) {
            this.clock = clock;
        }

        @Command(name = "list", description = "Lists tokens.")
        void list(@Mixin Connection connection) {
            Table table =
                    new Table(
                            Column.at("NAME", "/name"),
                            Column.at("ROLE", "/role"),
                            Column.at("BY", "/createdBy"),
                            Column.time("EXPIRES", "/expiresAt"));
            connection.output().list(connection.client().list(ALL), table, "There are no tokens.");
        }

        @Command(name = "create", description = "Creates a token. It is printed only once.")
        void create(
                @Mixin Connection connection,
                @Parameters(paramLabel = "NAME", description = "Name of the new resource.")
                        String name,
                @Option(
                                names = "--role",
                                paramLabel = "ROLE",
                                required = true,
                                description = "Role: admin or viewer.")
                        String role,
                @Option(
                                names = "--expires",
                                paramLabel = "WHEN",
                                description =
                                        "Expiry date, or a duration such as 90d. Defaults to"
                                                + " never.")
                        @Nullable String expires) {
            String at = expires == null ? null : Api.when(expires, clock).toString();
            var body = Api.body("name", name, "role", role, "expiresAt", at);
            var made = connection.client().post(ALL, body).json();
            if (connection.output().machine()) {
                connection.output().document(made);
            } else {
                connection.output().note("The token is shown only once:");
                connection.output().value(Cells.text(made.path("token")));
            }
        }

        @Command(name = "delete", description = "Revokes a token immediately.")
        void delete(
                @Mixin Connection connection,
                @Mixin Confirm confirm,
                @Parameters(paramLabel = "TOKEN", description = "The token's name.") String name) {
            confirm.ask("Delete token '" + name + "'");
            connection.client().delete(ALL + "/" + dev.covey.cli.client.Client.part(name));
            connection.output().gone(name, "Token '" + name + "' deleted.");
        }
    }

    /** The {@code covey audit} command. */
    @Command(name = "audit", description = "Shows the audit log.")
    public static final class Audit implements Runnable {

        @Mixin Connection connection = new Connection();
        @Mixin Last last = new Last();

        @Override
        public void run() {
            Table table =
                    new Table(
                            Column.time("AT", "/createdAt"),
                            Column.at("WHO", "/actor"),
                            Column.at("ACTION", "/action"),
                            Column.at("SUBJECT", "/subject"),
                            Column.at("DETAIL", "/detail"));
            connection
                    .output()
                    .list(
                            connection.client().list("/v1/audit", last.items()),
                            table,
                            "The audit log is empty.");
        }
    }
}
