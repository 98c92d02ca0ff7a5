package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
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
        @ApiField("allowedNetworks")
        @Option(
                names = "--allow-network",
                paramLabel = "CIDR",
                split = ",",
                description = "Private networks that every user of the inbound can reach. Replaces the"
                        + " list; '' empties it.")
        @Nullable
        List<String> networks;

        /** Returns the list, or null if the option is absent. */
        @Nullable
        List<String> given() {
            return networks == null
                    ? null
                    : networks.stream()
                            .map(String::strip)
                            .filter(each -> !each.isEmpty())
                            .toList();
        }
    }

    @Command(name = "list", description = "Lists inbounds.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("NODE", "/nodeName"),
                TableColumn.at("PORT", "/port"),
                TableColumn.at("ROUTE", "/routeName"),
                TableColumn.at("MASQUERADE", "/masquerade"),
                TableColumn.at("STATE", "/status/state"),
                TableColumn.at("ONLINE", "/online"),
                TableColumn.at("WHY", "/status/why"));
        selection.print(options, ALL, table);
    }

    @Command(name = "show", description = "Shows one inbound.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.") String name) {
        options.output().show(options.client().get(ApiRequests.of(ALL, name)).json());
    }

    @Command(name = "create", description = "Creates an inbound on a worker.")
    void create(
            @Mixin GlobalOptions options,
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
                            description = "Port to listen on. Defaults to the first free port from 8446.")
                    @Nullable
                    Integer port,
            @Option(names = "--route", paramLabel = "ROUTE", description = "Route to add the inbound to.") @Nullable
                    String route,
            @Option(names = "--block-torrents", description = "Block BitTorrent traffic.") boolean blockTorrents,
            @Mixin AllowList allowList,
            @Option(names = "--force", description = "Skip the check of the masquerade site.") boolean force) {
        var body = ApiRequests.body(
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
        var made =
                options.client().post(ApiRequests.of(ALL) + forced(force), body).json();
        explain(options, body, false);
        options.output()
                .done(
                        made,
                        "Inbound '%s' is on node '%s', port %s."
                                .formatted(
                                        name,
                                        CellFormatter.text(made.path("nodeName")),
                                        CellFormatter.text(made.path("port"))));
    }

    @Command(name = "update", description = "Updates an inbound. This never restarts the VPN core.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.") String name,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.") @Nullable String other,
            @Option(
                            names = "--masquerade",
                            paramLabel = "HOST[:PORT]",
                            description = "TLS 1.3 site that the inbound masquerades as.")
                    @Nullable
                    String masquerade,
            @Option(names = "--port", paramLabel = "P", description = "New port.") @Nullable Integer port,
            @Option(
                            names = "--route",
                            paramLabel = "ROUTE",
                            description = "Route to move the inbound to; '' removes it from its route.")
                    @Nullable
                    String route,
            @Option(names = "--block-torrents", negatable = true, description = "Block or allow BitTorrent traffic.")
                    @Nullable
                    Boolean blockTorrents,
            @Mixin AllowList allowList,
            @Option(
                            names = "--probes",
                            negatable = true,
                            description = "Have workers probe it (the default), or offer it unchecked.")
                    @Nullable
                    Boolean probes,
            @Option(names = "--force", description = "Skip the check of the masquerade site.") boolean force) {
        var body = ApiRequests.body(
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
        var changed = options.client()
                .patch(ApiRequests.of(ALL, name) + forced(force), body)
                .json();
        explain(options, body, port != null || masquerade != null);
        options.output().done(changed, "Inbound '" + name + "' is updated.");
    }

    @Command(name = "delete", description = "Deletes an inbound.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "INBOUND", description = "The inbound's name or id.") String name,
            @Option(names = "--plan", description = "Show what would be removed without changing anything.")
                    boolean plan) {
        if (plan) {
            options.output()
                    .plan(options.client()
                            .delete(ApiRequests.of(ALL, name) + "?plan=true")
                            .json());
            return;
        }
        confirm.ask("Delete inbound '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Inbound '" + name + "' deleted.");
    }

    private static String forced(boolean force) {
        return force ? "?force=true" : "";
    }

    /** Tells the operator what an accepted request means for users. */
    private static void explain(GlobalOptions options, JsonNode request, boolean linkChanged) {
        if (!request.path("allowedNetworks").isEmpty()) {
            options.output()
                    .note(
                            "Warning: every user of this inbound can now reach %s on all ports, from behind your firewall."
                                    .formatted(CellFormatter.text(request.path("allowedNetworks"))));
        }
        if (linkChanged) {
            options.output().note(REFRESH_NOTE);
        }
    }
}
