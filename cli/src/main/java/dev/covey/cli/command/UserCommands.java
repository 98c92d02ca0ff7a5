package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TerminalQrCode;
import dev.covey.cli.output.TextTable;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey user} commands. */
@Command(name = "user", description = "Manages VPN users and their subscription links.")
public final class UserCommands {

    private static final String ALL = "users";

    @Command(name = "list", description = "Lists users.")
    void list(
            @Mixin GlobalOptions options,
            @Option(
                            names = "--search",
                            paramLabel = "TEXT",
                            description = "List only users whose name contains this text.")
                    @Nullable
                    String search) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("STATE", "/status/state"),
                TableColumn.bytes("USED", "/usedBytes"),
                new TableColumn("LIMIT", UserCommands::limit),
                new TableColumn("EXPIRES", u -> orNever(u.path("expiresAt"))),
                TableColumn.at("ONLINE", "/online"),
                TableColumn.at("NOTE", "/note"));
        options.output()
                .list(
                        options.client().list(ApiRequests.of(ALL) + ApiRequests.query("q", search)),
                        table,
                        "There are no users.");
    }

    @Command(name = "show", description = "Shows one user.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        options.output().show(options.client().get(ApiRequests.of(ALL, name)).json());
    }

    @Command(name = "create", description = "Creates a user.")
    void create(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @ApiField("dataLimitBytes")
            @Option(
                            names = "--limit",
                            paramLabel = "SIZE",
                            description = "Data limit, such as 50GB; 0 means unlimited.")
                    @Nullable
                    String limit,
            @ApiField("expiresAt")
            @Option(names = "--expires", paramLabel = "WHEN", description = "Expiry date, or a duration such as 30d.")
                    @Nullable
                    String expires,
            @ApiField("routes")
            @Option(
                            names = "--route",
                            paramLabel = "ROUTE",
                            description = "Route that the user can use. Repeatable. Defaults to all" + " routes.")
                    @Nullable
                    List<String> routes,
            @Option(names = "--note", paramLabel = "TEXT", description = "Free-form note.") @Nullable String note) {
        ObjectNode body = body(options, limit, expires, routes, note);
        body.put("name", name);
        options.output()
                .done(
                        options.client().post(ApiRequests.of(ALL), body).json(),
                        "User '%s' created. Get their link with: covey user link %s"
                                .formatted(name, ShellWords.lastArgument(name)));
    }

    @Command(name = "update", description = "Updates a user.")
    void update(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--name", paramLabel = "NEW", description = "New name.") @Nullable String other,
            @ApiField("dataLimitBytes")
            @Option(
                            names = "--limit",
                            paramLabel = "SIZE",
                            description = "Data limit, such as 50GB; 0 means unlimited.")
                    @Nullable
                    String limit,
            @ApiField("expiresAt")
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            description = "Expiry date, a duration such as 30d, or 'never'.")
                    @Nullable
                    String expires,
            @ApiField("routes")
            @Option(
                            names = "--route",
                            paramLabel = "ROUTE",
                            description = "Route that the user can use. Repeatable. Use '' for all" + " routes.")
                    @Nullable
                    List<String> routes,
            @Option(names = "--note", paramLabel = "TEXT", description = "Free-form note.") @Nullable String note,
            @Option(names = "--enabled", negatable = true, description = "Enable or disable the user.") @Nullable
                    Boolean enabled) {
        ObjectNode body = body(options, limit, expires, routes, note);
        if (other != null) {
            body.put("name", other);
        }
        if (enabled != null) {
            body.put("enabled", enabled);
        }
        options.output()
                .done(
                        options.client().patch(ApiRequests.of(ALL, name), body).json(),
                        "User '" + name + "' is updated.");
    }

    @Command(name = "delete", description = "Deletes a user and closes their connections.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        confirm.ask("Delete user '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "User '" + name + "' deleted.");
    }

    @Command(name = "link", description = "Prints a user's subscription link.")
    void link(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Print direct client links instead.") boolean direct) {
        JsonNode links =
                options.client().get(ApiRequests.of(ALL, name) + "/link").json();
        if (options.output().isMachineReadable()) {
            options.output().document(links);
        } else if (direct) {
            options.output()
                    .lines(links.path("links")
                            .valueStream()
                            .map(l -> l.path("link").asString(""))
                            .toList());
        } else {
            options.output().value(links.path("subscriptionUrl").asString(""));
        }
    }

    @Command(name = "qr", description = "Shows the subscription link as a QR code.")
    void qr(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Show the first direct client link instead.") boolean direct) {
        JsonNode links =
                options.client().get(ApiRequests.of(ALL, name) + "/link").json();
        String text = direct
                ? links.at("/links/0/link").asString("")
                : links.path("subscriptionUrl").asString("");
        if (options.output().isMachineReadable()) {
            options.output().document(Json.object().put("link", text));
        } else {
            options.output().lines(TerminalQrCode.lines(text));
        }
    }

    @Command(name = "reset", description = "Resets a user's traffic usage to zero.")
    void reset(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        var changed = options.client().post(ApiRequests.of(ALL, name) + ":reset", ApiRequests.body());
        options.output().done(changed.json(), "User '" + name + "' had their data usage reset.");
    }

    @Command(name = "revoke", description = "Replaces a user's link and credential.")
    void revoke(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        confirm.ask("Revoke all links of user '" + name + "'");
        var changed = options.client().post(ApiRequests.of(ALL, name) + ":revoke", ApiRequests.body());
        options.output()
                .done(
                        changed.json(),
                        "User '%s' has a new link: covey user link %s".formatted(name, ShellWords.lastArgument(name)));
    }

    private static ObjectNode body(
            GlobalOptions options,
            @Nullable String limit,
            @Nullable String expires,
            @Nullable List<String> routes,
            @Nullable String note) {
        ObjectNode body = ApiRequests.body(
                "dataLimitBytes",
                limit == null ? null : ApiRequests.size(limit),
                "routes",
                List.of("").equals(routes) ? List.of() : routes,
                "note",
                note);
        if ("never".equals(expires)) {
            body.putNull("expiresAt");
        } else if (expires != null) {
            body.put(
                    "expiresAt",
                    ApiRequests.parseInstant(expires, ApiRequests.clusterTime(options))
                            .toString());
        }
        return body;
    }

    private static String limit(JsonNode user) {
        long limit = user.path("dataLimitBytes").asLong(0);
        return limit == 0 ? "none" : CellFormatter.bytes(limit);
    }

    private static String orNever(JsonNode at) {
        String text = CellFormatter.time(at);
        return text.isEmpty() ? "never" : text;
    }
}
