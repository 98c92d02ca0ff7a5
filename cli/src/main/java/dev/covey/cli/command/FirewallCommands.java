package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey firewall} commands that use the API. */
@Command(name = "firewall", description = "Manages the firewall of nodes and instances.")
public final class FirewallCommands {
    private static final String FIREWALL = ApiRequests.of("firewall");
    private static final int MAX_CONFIRM_ATTEMPTS = 8;

    @Command(name = "status", description = "Shows what each node enforces.")
    void status(@Mixin GlobalOptions options) {
        ObjectNode firewall = Json.readObject(options.client().get(FIREWALL).body());
        firewall.set("nodes", options.client().get(FIREWALL + "/nodes").json().path("items"));
        OutputPrinter output = options.output();
        if (!output.isMachineReadable()) {
            output.list(
                    firewall.path("nodes"),
                    new TextTable(
                            TableColumn.at("NODE", "/name"),
                            TableColumn.at("STATE", "/state"),
                            TableColumn.at("NOTE", "/message")),
                    "");
        }
        notes(output, "Warning: ", firewall.path("warnings"));
        output.done(firewall, summary(firewall));
    }

    @Command(name = "show", description = "Prints the confirmed configuration.")
    void show(@Mixin GlobalOptions options) {
        JsonNode firewall = options.client().get(FIREWALL).json();
        if (!options.output().isMachineReadable()) {
            options.output()
                    .lines(firewall.path("text")
                            .asString("")
                            .lines()
                            .map(line -> CellFormatter.safe(line.replace('\t', ' ')))
                            .toList());
        }
        options.output().done(firewall, summary(firewall));
    }

    @Command(name = "apply", description = "Applies a configuration, which is rolled back unless you confirm it.")
    void apply(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FILE", description = "File with the whole configuration.") Path file,
            @Option(names = "--plan", description = "Only show what would be open and closed.") boolean planOnly,
            @Option(
                            names = "--confirm-within",
                            paramLabel = "SECONDS",
                            description = "Time to confirm, from 5 to 60. Defaults to 60.")
                    @Nullable
                    Integer seconds,
            @Option(names = "--force", description = "Apply rules that block your session or cannot take effect.")
                    boolean force) {
        ObjectNode body = ApiRequests.body(
                "text",
                TextFile.read(file),
                "timeoutSeconds",
                seconds,
                "force",
                force,
                "ssh",
                SshLogin.find().orElse(null));
        if (planOnly) {
            printPlan(
                    options.output(),
                    options.client().post(FIREWALL + ":plan", body).json());
            return;
        }
        JsonNode applied = options.client().put(FIREWALL, body).json();
        try {
            // Asking the nodes also waits for them, so that the next login meets the new rules.
            status(options);
        } catch (CliException e) {
            options.output().note("Cannot ask the nodes: " + e.getMessage());
            options.output().done(applied, summary(applied));
        }
    }

    private static void printPlan(OutputPrinter output, JsonNode plan) {
        output.list(
                output.isMachineReadable() ? plan : plan.path("access"),
                new TextTable(
                        TableColumn.at("ON", "/targets"),
                        TableColumn.at("DIRECTION", "/direction"),
                        TableColumn.at("PORTS", "/ports"),
                        TableColumn.at("BEFORE", "/before"),
                        new TableColumn(
                                "AFTER",
                                row -> row.path("changed").asBoolean(false) ? text(row, "/after") : "(unchanged)")),
                "Nothing is filtered, before or after.");
        notes(output, "Warning: ", plan.path("warnings"));
        notes(output, "Needs --force: ", plan.path("blockers"));
    }

    @Command(name = "confirm", description = "Keeps the pending change. Run it over a new connection.")
    void confirm(
            @Mixin GlobalOptions options,
            @Option(names = "--force", description = "Confirm without proof that you can still connect.")
                    boolean force) {
        for (int attempt = 1; ; attempt++) {
            try {
                JsonNode answer = options.client()
                        .copy()
                        .post(
                                FIREWALL + ":confirm",
                                ApiRequests.body(
                                        "force", force, "ssh", SshLogin.find().orElse(null)))
                        .json();
                options.output().done(answer, "The change is confirmed.");
                return;
            } catch (CliException e) {
                // A master in between may have reused a connection, which the refusal has closed.
                if (!e.code().equals("old_connection") || attempt == MAX_CONFIRM_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Command(name = "rollback", description = "Discards the pending change now.")
    void rollback(@Mixin GlobalOptions options) {
        options.output()
                .done(
                        options.client()
                                .post(FIREWALL + ":rollback", ApiRequests.body())
                                .json(),
                        "The change is rolled back.");
    }

    @Command(name = "test", description = "Shows which rule decides a connection. Sends no packet.")
    void test(
            @Mixin GlobalOptions options,
            @ApiField("source")
                    @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "HOST",
                            description = "IP address, node or instance:NAME.")
                    String from,
            @ApiField("destination")
                    @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "HOST:PORT",
                            description = "Destination in the same form; without a port for icmp.")
                    String to,
            @Option(
                            names = "--protocol",
                            defaultValue = "tcp",
                            paramLabel = "tcp|udp|icmp",
                            description = "Protocol. Defaults to tcp.")
                    String protocol,
            @Option(
                            names = "--interface",
                            defaultValue = "",
                            paramLabel = "DEVICE",
                            description = "Network interface, for rules with -i.")
                    String device) {
        String query = "/verdict?from=%s&to=%s&protocol=%s&interface=%s"
                .formatted(
                        ApiClient.encodeSegment(from),
                        ApiClient.encodeSegment(to),
                        ApiClient.encodeSegment(protocol),
                        ApiClient.encodeSegment(device));
        JsonNode verdict = options.client().get(FIREWALL + query).json();
        if (options.output().isMachineReadable()) {
            options.output().document(verdict);
        } else if (verdict.hasNonNull("rule")) {
            String line = verdict.path("rule").hasNonNull("line") ? " (line " + text(verdict, "/rule/line") + ")" : "";
            options.output()
                    .value("%s on node '%s' by [%s] %s%s"
                            .formatted(
                                    text(verdict, "/action"),
                                    text(verdict, "/node"),
                                    text(verdict, "/rule/section"),
                                    text(verdict, "/rule/text"),
                                    line));
        } else {
            options.output().value("ACCEPT: the firewall does not filter this connection.");
        }
    }

    @Command(name = "rules", description = "Lists a node's rules in order, with their counters.")
    void rules(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Name or id of the node.") String node) {
        options.output()
                .list(
                        activity(options, node).path("rules"),
                        new TextTable(
                                TableColumn.at("CHAIN", "/rule/chain"),
                                TableColumn.at("PACKETS", "/packets"),
                                TableColumn.at("ACTION", "/rule/action"),
                                TableColumn.at("SECTION", "/rule/section"),
                                TableColumn.at("LINE", "/rule/line"),
                                TableColumn.at("RULE", "/rule/text")),
                        "The node has no rules.");
    }

    @Command(name = "log", description = "Lists the last 1000 packets that a node has logged.")
    void log(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Name or id of the node.") String node) {
        options.output()
                .list(
                        activity(options, node).path("log"),
                        new TextTable(
                                TableColumn.time("TIME", "/at"),
                                TableColumn.at("ACTION", "/action"),
                                TableColumn.at("PROTOCOL", "/protocol"),
                                TableColumn.at("FROM", "/source"),
                                TableColumn.at("TO", "/destination"),
                                TableColumn.at("RULE", "/rule")),
                        "Nothing is logged. 'log_level_in: info' logs what the policy drops.");
    }

    @Command(name = "macros", description = "Lists the services that rules can name.")
    void macros(@Mixin GlobalOptions options) {
        options.output()
                .list(
                        options.client().get(FIREWALL + "/macros").json(),
                        new TextTable(TableColumn.at("MACRO", "/name"), TableColumn.at("PORTS", "/services")),
                        "");
    }

    private static JsonNode activity(GlobalOptions options, String node) {
        JsonNode activity =
                options.client().get(ApiRequests.of("firewall/nodes", node)).json();
        String state = text(activity, "/node/state");
        if (!state.equals("active")) {
            options.output().note("Firewall state: %s. %s".formatted(state, text(activity, "/node/message")));
        }
        return activity;
    }

    private static String summary(JsonNode firewall) {
        if (firewall.hasNonNull("pending")) {
            return "The change by %s is rolled back in %s seconds.\nTo keep it, run 'covey firewall confirm' from a new SSH login or another machine."
                    .formatted(text(firewall, "/pending/author"), text(firewall, "/pending/remainingSeconds"));
        }
        return "The firewall is " + (firewall.path("enabled").asBoolean(false) ? "enabled." : "disabled.");
    }

    private static void notes(OutputPrinter output, String prefix, JsonNode texts) {
        texts.forEach(each -> output.note(prefix + CellFormatter.text(each)));
    }

    private static String text(JsonNode node, String pointer) {
        return CellFormatter.text(node.at(pointer));
    }
}
