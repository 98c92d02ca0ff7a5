package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey network} commands. */
@Command(name = "network", description = "Manages private networks for instances.")
public final class NetworkCommands {

    private static final String ALL = "networks";

    @Command(name = "list", description = "Lists networks.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("RANGE", "/range"),
                        new Column("INSTANCES", NetworkCommands::members));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no networks.");
    }

    private static String members(JsonNode network) {
        return String.join(
                ", ",
                network.path("instances")
                        .valueStream()
                        .map(i -> Cells.text(i.path("name")) + " " + Cells.text(i.path("address")))
                        .toList());
    }

    @Command(name = "create", description = "Creates a network.")
    void create(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--range",
                            paramLabel = "CIDR",
                            description =
                                    "Address range, such as 10.200.0.0/16. Defaults to an unused"
                                            + " range.")
                    @Nullable String range) {
        JsonNode made =
                connection
                        .client()
                        .post(Api.of(ALL), Api.body("name", name, "range", range))
                        .json();
        connection
                .output()
                .done(
                        made,
                        "Network '%s' created with range %s."
                                .formatted(name, Cells.text(made.path("range"))));
    }

    @Command(name = "delete", description = "Deletes an unused network.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "NETWORK", description = "The network's name or id.")
                    String name) {
        confirm.ask("Delete network '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Network '" + name + "' deleted.");
    }
}
