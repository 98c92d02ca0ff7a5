package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TerminalQrCode;
import dev.covey.cli.output.TextTable;
import dev.covey.model.KindDescription;
import dev.covey.model.ShellWords;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey user} commands that are not derived from the kind. */
@Command(name = "user")
public final class UserCommands {

    private static final String ALL = "users";
    private static final int MAX_CSV_BYTES = 1536 * 1024;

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

    @Command(name = "export-csv", description = "Prints users as CSV, without their links.")
    void exportCsv(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        String next = null;
        do {
            JsonNode page = options.client()
                    .get(ApiRequests.of(ALL) + ":csv" + selection.query(next))
                    .json();
            if (options.output().isMachineReadable()) {
                options.output().document(page);
            } else {
                options.output().raw(page.path("csv").asString(""));
            }
            next = page.path("next").asString("");
        } while (!next.isEmpty());
    }

    @Command(
            name = "import-csv",
            description = {
                "Creates and updates users from a CSV file.",
                "It needs the column 'name', and may have any other that export-csv prints. Repeating it is safe."
            })
    void importCsv(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FILE", description = "The file, in UTF-8, with up to 10,000 rows.") Path file,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        ObjectNode request = ApiRequests.body("action", "csv", "csv", TextFile.read(file, MAX_CSV_BYTES));
        JsonNode result = options.client()
                .post(ApiRequests.of(ALL) + ":bulk" + (plan ? "?plan=true" : ""), request)
                .json();
        var verb = new KindDescription.Verb("create", "", "", "", false);
        new KindWriter(options, VpnKinds.USER, verb, request, plan, List.of(), WriteHook.NONE)
                .report(result.path("items").valueStream().toList());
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

    /** How {@code covey user traffic} groups its lines. */
    enum TrafficGrouping {
        DAY,
        NODE,
        USER
    }

    @Command(name = "traffic", description = "Shows the traffic of one user or all, by day, node or user.")
    void traffic(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", arity = "0..1", description = "The user's name or id. Default: all users.")
                    @Nullable
                    String name,
            @Option(
                            names = "--days",
                            paramLabel = "N",
                            defaultValue = "30",
                            description = "How many days, ending today. Default: 30.")
                    int days,
            @Option(names = "--node", paramLabel = "NODE", description = "Only the traffic of this node.") @Nullable
                    String node,
            @Option(
                            names = "--by",
                            paramLabel = "WHAT",
                            defaultValue = "DAY",
                            description = "One line for each day (the default), node or user.")
                    TrafficGrouping by) {
        String path = (name == null ? ApiRequests.cluster() : ApiRequests.of(ALL, name)) + "/traffic?days=" + days
                + (node == null ? "" : "&node=" + ApiClient.encodeSegment(node));
        JsonNode traffic = options.client().get(path).json();
        if (options.output().isMachineReadable()) {
            options.output().document(traffic);
            return;
        }
        Stream<JsonNode> lines = traffic.path(EnumNames.of(by) + "s")
                .valueStream()
                .dropWhile(line ->
                        line.path("upBytes").asLong() + line.path("downBytes").asLong() == 0);
        TextTable table = new TextTable(
                TableColumn.at(by.name(), "/name"),
                TableColumn.bytes("UP", "/upBytes"),
                TableColumn.bytes("DOWN", "/downBytes"),
                TableColumn.bytes("USED", "/usedBytes"));
        options.output()
                .lines(table.lines(
                        Stream.concat(lines, Stream.of(traffic.path("total"))).toList()));
    }

    @Command(name = "devices", description = "Lists the devices of a user with a device limit.")
    void devices(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        TextTable table = new TextTable(
                TableColumn.at("ID", "/id"),
                TableColumn.at("MODEL", "/model"),
                TableColumn.at("SYSTEM", "/system"),
                TableColumn.time("FIRST SEEN", "/firstSeenAt"),
                TableColumn.time("LAST SEEN", "/lastSeenAt"),
                TableColumn.at("ALLOWED", "/allowed"));
        JsonNode devices =
                options.client().get(ApiRequests.of(ALL, name) + "/devices").json();
        options.output().list(devices, table, "No devices. They are recorded only while the user has a device limit.");
    }

    @Command(name = "forget-device", description = "Forgets one device of a user, which makes room for another.")
    void forgetDevice(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "USER", description = "The user's name or id.") String name,
            @Parameters(index = "1", paramLabel = "DEVICE", description = "The id that 'covey user devices' shows.")
                    String device) {
        options.client()
                .post(
                        ApiRequests.of(ALL, name) + "/devices/" + ApiClient.encodeSegment(device) + ":forget",
                        Json.object());
        options.output()
                .deleted(
                        device,
                        "Device forgotten. It can connect until you run: covey user rotate "
                                + ShellWords.lastArgument(name));
    }
}
