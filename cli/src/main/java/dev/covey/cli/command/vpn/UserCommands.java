package dev.covey.cli.command.vpn;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.BulkSender;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.json.JsonView;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TerminalQrCode;
import dev.covey.cli.output.TextTable;
import dev.covey.model.ShellWords;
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

/** The {@code covey user} commands that are not derived from the kind. */
@Command(name = "user")
public final class UserCommands {

    private static final String ALL = "users";
    private static final int MAX_CSV_BYTES = 256 << 20;

    @Command(name = "link", description = "Prints a user's subscription URL.")
    void link(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Print the share links (such as vless://) instead.")
                    boolean direct) {
        Api.CheckedLinks links = Api.CheckedLinks.of(options.client().get(ApiRequests.of(ALL, name) + "/link"));
        if (options.output().isMachineReadable()) {
            options.output().document(links);
        } else if (direct) {
            options.output().lines(links.links().stream().map(l -> l.link()).toList());
        } else {
            options.output().value(links.subscriptionUrl());
            // Scripts get the URL alone, also if they merge the two outputs.
            if (links.hasAddressWarning() && UserTerminal.find().isPresent()) {
                options.output()
                        .note(CellFormatter.text(links.addressWarning())
                                + " See 'covey cluster update --subscription-urls'.");
            }
        }
    }

    @Command(name = "addresses", description = "Lists the addresses at which users last fetched their subscriptions.")
    void addresses(@Mixin GlobalOptions options) {
        var all = Api.SubscriptionAddresses.of(options.client().get(ApiRequests.of("subscription-addresses")));
        options.output()
                .list(
                        all.json(),
                        all.items().stream()
                                .map(each -> new TableRow()
                                        .text("URL", each.url())
                                        .text("NODES", each.nodeNames())
                                        .text("USERS", each.usersJson())
                                        .text("LAST 7 DAYS", each.recentUsersJson())
                                        .text("NOT YET FETCHED", each.waitingUsersJson()))
                                .toList(),
                        "No user has fetched a subscription yet.");
        if (!options.output().isMachineReadable()
                && all.items().stream()
                        .anyMatch(each -> each.url().matches("https?://[0-9.]+([:/].*)?|https?://\\[.*"))) {
            options.output()
                    .note(
                            "A URL with an IP address ends with that server. Publish a name with 'covey cluster update --subscription-urls'.");
        }
    }

    @Command(name = "export-csv", description = "Prints users as CSV, without their subscription URLs.")
    void exportCsv(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        String next = null;
        do {
            Api.CsvPage page =
                    Api.CsvPage.of(options.client().get(ApiRequests.of(ALL) + ":csv" + selection.query(next)));
            if (options.output().isMachineReadable()) {
                options.output().document(page);
            } else {
                options.output().raw(page.csv());
            }
            next = page.next();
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
            @Parameters(paramLabel = "FILE", description = "The file, in UTF-8, of up to 256 MiB.") Path file,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        List<Api.BulkRequest> parts = CsvParts.of(TextFile.read(file, MAX_CSV_BYTES));
        var sender = new BulkSender(options, VpnKinds.USER, plan ? List.of("plan") : List.of());
        sender.report(
                plan
                        ? BulkSender.joined(parts.stream()
                                .flatMap(part -> sender.send(part).items().stream())
                                .toList())
                        : sender.inBackground(parts.iterator()),
                "create");
    }

    @Command(name = "qr", description = "Shows the subscription URL as a QR code.")
    void qr(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Show the first share link instead.") boolean direct) {
        Api.CheckedLinks links = Api.CheckedLinks.of(options.client().get(ApiRequests.of(ALL, name) + "/link"));
        String text =
                direct ? Api.CheckedLinks.Link.of(links.linksJson().path(0)).link() : links.subscriptionUrl();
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
        Api.Traffic traffic = Api.Traffic.of(options.client().get(path));
        if (options.output().isMachineReadable()) {
            options.output().document(traffic);
            return;
        }
        JsonNode groups = switch (by) {
            case DAY -> traffic.daysJson();
            case NODE -> traffic.nodesJson();
            case USER -> traffic.usersJson();
        };
        Stream<JsonNode> lines = groups.valueStream()
                .map(Api.Traffic.Total::of)
                .dropWhile(line -> line.upBytes() + line.downBytes() == 0)
                .map(JsonView::json);
        TextTable<Api.Traffic.Total> table = new TextTable<>(
                Api.Traffic.Total::of,
                line -> new TableRow()
                        .text(by.name(), line.name())
                        .bytes("UP", line.upBytesJson())
                        .bytes("DOWN", line.downBytesJson())
                        .bytes("USED", line.usedBytesJson()));
        options.output()
                .lines(table.lines(
                        Stream.concat(lines, Stream.of(traffic.totalJson())).toList()));
    }

    @Command(name = "devices", description = "Lists the devices of a user with a device limit.")
    void devices(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name) {
        TextTable<Api.Device> table = new TextTable<>(
                Api.Device::of,
                device -> new TableRow()
                        .text("ID", device.id())
                        .text("MODEL", device.model())
                        .text("SYSTEM", device.system())
                        .time("FIRST SEEN", device.firstSeenAt())
                        .time("LAST SEEN", device.lastSeenAt())
                        .text("ALLOWED", device.allowedJson()));
        ApiReply devices = options.client().get(ApiRequests.of(ALL, name) + "/devices");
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
