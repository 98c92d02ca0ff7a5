package dev.covey.cli.command;

import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey cloud} commands. */
@Command(name = "cloud", description = "Manages OpenStack clouds for elastic clusters.")
public final class CloudCommands {

    private static final String ALL = "clouds";

    @Command(name = "list", description = "Lists clouds.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("AT", "/authUrl"),
                        Column.at("REGION", "/region"),
                        Column.at("PROJECT", "/project"),
                        Column.at("NETWORK", "/network"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no clouds.");
    }

    @Command(
            name = "add",
            description =
                    "Verifies credentials and adds a cloud. Omitted options default to the OS_*"
                            + " variables of an openrc file.")
    void add(
            @Mixin Connection connection,
            @Mixin CloudLogin login,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--network",
                            required = true,
                            paramLabel = "NAME-OR-ID",
                            description = "Network to attach servers to.")
                    String network,
            @Option(
                            names = "--public-network",
                            paramLabel = "NAME-OR-ID",
                            description =
                                    "External network for public addresses. Defaults to none.")
                    @Nullable String publicNetwork,
            @Option(
                            names = "--dns-zone",
                            paramLabel = "ZONE",
                            description = "DNS zone for cluster names, such as example.org.")
                    @Nullable String dnsZone) {
        var body =
                login.body(
                        "name",
                        name,
                        "network",
                        network,
                        "publicNetwork",
                        publicNetwork,
                        "dnsZone",
                        dnsZone);
        connection
                .output()
                .done(
                        connection.client().post(Api.of(ALL), body).json(),
                        "Cloud '%s' added. List its resources with: covey cloud show %s"
                                .formatted(name, name));
    }

    @Command(name = "show", description = "Shows a cloud and its available resources.")
    void show(
            @Mixin Connection connection,
            @Parameters(paramLabel = "CLOUD", description = "The cloud's name or id.")
                    String name) {
        ObjectNode cloud = (ObjectNode) connection.client().get(Api.of(ALL, name)).json();
        JsonNode offer = connection.client().get(Api.of(ALL, name) + "/offer").json();
        offer.forEachEntry(
                (kind, items) -> {
                    ArrayNode names = cloud.putArray(kind);
                    items.forEach(item -> names.add(item.path("name")));
                });
        connection.output().show(cloud);
    }

    @Command(name = "delete", description = "Removes an unused cloud.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "CLOUD", description = "The cloud's name or id.")
                    String name) {
        confirm.ask("Remove cloud '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Cloud '" + name + "' is removed.");
    }
}
