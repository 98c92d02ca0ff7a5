package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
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
    void list(@Mixin GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("RANGE", "/range"),
                new TableColumn("INSTANCES", NetworkCommands::members));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no networks.");
    }

    private static String members(JsonNode network) {
        return String.join(
                ", ",
                network.path("instances")
                        .valueStream()
                        .map(i -> CellFormatter.text(i.path("name")) + " " + CellFormatter.text(i.path("address")))
                        .toList());
    }

    @Command(name = "create", description = "Creates a network.")
    void create(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--range",
                            paramLabel = "CIDR",
                            description = "Address range, such as 10.200.0.0/16. Defaults to an unused" + " range.")
                    @Nullable
                    String range) {
        JsonNode made = options.client()
                .post(ApiRequests.of(ALL), ApiRequests.body("name", name, "range", range))
                .json();
        options.output()
                .done(
                        made,
                        "Network '%s' created with range %s.".formatted(name, CellFormatter.text(made.path("range"))));
    }

    @Command(name = "delete", description = "Deletes an unused network.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "NETWORK", description = "The network's name or id.") String name) {
        confirm.ask("Delete network '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Network '" + name + "' deleted.");
    }
}
