package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey inbound} commands. */
@Command(name = "inbound", description = "Manages inbounds (VPN entry points on workers).")
public final class InboundCommands {

    private static final String ALL = "inbounds";
    private static final String REFRESH_NOTE =
            "The VPN core keeps running and open connections stay. After a change of port or site,"
                    + " apps must refresh their subscription to open new ones.";

    /** The option that opens private networks to an inbound's users. */
    static final class AllowList {
        @Option(
                names = "--allow-network",
                paramLabel = "CIDR",
                split = ",",
                description =
                        "Private networks that every user of the inbound can reach. Replaces the"
                                + " list; '' empties it.")
        @Nullable List<String> networks;

        /** Returns the list, or null if the option is absent. */
        @Nullable List<String> given() {
            return networks == null
                    ? null
                    : networks.stream().map(String::strip).filter(each -> !each.isEmpty()).toList();
        }
    }

    @Command(name = "list", description = "Lists inbounds.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("NODE", "/nodeName"),
                        Column.at("PORT", "/port"),
                        Column.at("ROUTE", "/routeName"),
                        Column.at("MASQUERADE", "/masquerade"),
                        Column.at("STATE", "/status/state"),
                        Column.at("ONLINE", "/online"),
                        Column.at("WHY", "/status/why"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no inbounds.");
    }

    @Command(name = "show", description = "Shows one inbound.")
    void show(
            @Mixin Connection connection,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.")
                    String name) {
        connection.output().show(connection.client().get(Api.of(ALL, name)).json());
    }

    @Command(name = "create", description = "Creates an inbound on a worker.")
    void create(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            required = true,
                            description = "Worker to run the inbound on.")
                    String node,
            @Option(
                            names = "--masquerade",
                            required = true,
                            paramLabel = "HOST[:PORT]",
                            description = "TLS 1.3 site that the inbound masquerades as.")
                    String masquerade,
            @Option(
                            names = "--port",
                            paramLabel = "P",
                            description =
                                    "Port to listen on. Defaults to 443, or another port if that is"
                                            + " taken.")
                    @Nullable Integer port,
            @Option(
                            names = "--route",
                            paramLabel = "ROUTE",
                            description = "Route to add the inbound to.")
                    @Nullable String route,
            @Option(names = "--block-torrents", description = "Block BitTorrent traffic.")
                    boolean blockTorrents,
            @Mixin AllowList allowList,
            @Option(names = "--force", description = "Skip the check of the masquerade site.")
                    boolean force) {
        var body =
                Api.body(
                        "name",
                        name,
                        "node",
                        node,
                        "masquerade",
                        masquerade,
                        "port",
                        port,
                        "route",
                        route,
                        "blockTorrents",
                        blockTorrents,
                        "allowedNetworks",
                        allowList.given());
        var made = connection.client().post(Api.of(ALL) + forced(force), body).json();
        explain(connection, body, false);
        connection
                .output()
                .done(
                        made,
                        "Inbound '%s' is on node '%s', port %s."
                                .formatted(
                                        name,
                                        Cells.text(made.path("nodeName")),
                                        Cells.text(made.path("port"))));
    }

    @Command(name = "update", description = "Updates an inbound. This never restarts the VPN core.")
    void update(
            @Mixin Connection connection,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.")
                    String name,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.")
                    @Nullable String other,
            @Option(
                            names = "--masquerade",
                            paramLabel = "HOST[:PORT]",
                            description = "TLS 1.3 site that the inbound masquerades as.")
                    @Nullable String masquerade,
            @Option(names = "--port", paramLabel = "P", description = "New port.")
                    @Nullable Integer port,
            @Option(
                            names = "--route",
                            paramLabel = "ROUTE",
                            description =
                                    "Route to move the inbound to; '' removes it from its route.")
                    @Nullable String route,
            @Option(
                            names = "--block-torrents",
                            negatable = true,
                            description = "Block or allow BitTorrent traffic.")
                    @Nullable Boolean blockTorrents,
            @Mixin AllowList allowList,
            @Option(
                            names = "--probes",
                            negatable = true,
                            description =
                                    "Have workers probe it (the default), or offer it unchecked.")
                    @Nullable Boolean probes,
            @Option(names = "--force", description = "Skip the check of the masquerade site.")
                    boolean force) {
        var body =
                Api.body(
                        "name",
                        other,
                        "masquerade",
                        masquerade,
                        "port",
                        port,
                        "route",
                        route,
                        "blockTorrents",
                        blockTorrents,
                        "allowedNetworks",
                        allowList.given());

        if (probes != null) {
            body.putObject("labels").put("probes", probes ? null : "off");
        }
        var changed = connection.client().patch(Api.of(ALL, name) + forced(force), body).json();
        explain(connection, body, port != null || masquerade != null);
        connection.output().done(changed, "Inbound '" + name + "' is updated.");
    }

    @Command(name = "delete", description = "Deletes an inbound.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.")
                    String name,
            @Option(
                            names = "--plan",
                            description = "Show what would be removed without changing anything.")
                    boolean plan) {
        if (plan) {
            connection
                    .output()
                    .show(connection.client().delete(Api.of(ALL, name) + "?plan=true").json());
            return;
        }
        confirm.ask("Delete inbound '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Inbound '" + name + "' deleted.");
    }

    private static String forced(boolean force) {
        return force ? "?force=true" : "";
    }

    /** Tells the operator what an accepted request means for users. */
    private static void explain(Connection connection, JsonNode request, boolean linkChanged) {
        if (!request.path("allowedNetworks").isEmpty()) {
            connection
                    .output()
                    .note(
                            "Warning: every user of this inbound can now reach %s on all ports, from behind your firewall."
                                    .formatted(Cells.text(request.path("allowedNetworks"))));
        }
        if (linkChanged) {
            connection.output().note(REFRESH_NOTE);
        }
    }
}
