package dev.covey.cli.command;

import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey route} commands. */
@Command(name = "route", description = "Manages routes (pools of inbounds).")
public final class RouteCommands {

    private static final String ALL = "routes";

    @Command(name = "list", description = "Lists routes.")
    void list(@Mixin GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("ALGORITHM", "/algorithm"),
                TableColumn.at("INBOUNDS", "/status/inbounds"),
                TableColumn.at("LIVE", "/status/live"));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no routes.");
    }

    @Command(name = "show", description = "Shows one route.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ROUTE", description = "The route's name or id.") String name) {
        options.output().show(options.client().get(ApiRequests.of(ALL, name)).json());
    }

    @Command(name = "create", description = "Creates a route.")
    void create(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--algorithm",
                            paramLabel = "WORD",
                            description = "Balancing algorithm: leastLoaded (default) or roundRobin.")
                    @Nullable
                    String algorithm) {
        var body = ApiRequests.body("name", name, "algorithm", algorithm);
        options.output().done(options.client().post(ApiRequests.of(ALL), body).json(), "Route '" + name + "' created.");
    }

    @Command(name = "update", description = "Updates a route.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ROUTE", description = "The route's name or id.") String name,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.") @Nullable String other,
            @Option(
                            names = "--algorithm",
                            paramLabel = "WORD",
                            description = "Balancing algorithm: leastLoaded or roundRobin.")
                    @Nullable
                    String algorithm) {
        var body = ApiRequests.body("name", other, "algorithm", algorithm);
        options.output()
                .done(
                        options.client().patch(ApiRequests.of(ALL, name), body).json(),
                        "Route '" + name + "' is updated.");
    }

    @Command(name = "delete", description = "Deletes a route and keeps its inbounds.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "ROUTE", description = "The route's name or id.") String name) {
        confirm.ask("Delete route '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Route '" + name + "' deleted.");
    }
}
