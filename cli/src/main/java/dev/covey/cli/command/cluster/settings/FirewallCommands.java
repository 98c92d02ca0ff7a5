package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey firewall} commands that use the API. */
@Command(name = "firewall", description = "Manages the firewall of nodes and instances.")
public final class FirewallCommands {
    private static final String FIREWALL = ApiRequests.of("firewall");
    private static final int MAX_CONFIRM_ATTEMPTS = 8;

    @Command(name = "status", description = "Shows what each node enforces.")
    void status(@Mixin GlobalOptions options) {
        Api.Firewall firewall = Api.Firewall.of(options.client().get(FIREWALL));
        JsonNode nodes =
                Api.FirewallNodes.of(options.client().get(FIREWALL + "/nodes")).itemsJson();
        firewall.object().set("nodes", nodes);
        OutputPrinter output = options.output();
        if (!output.isMachineReadable()) {
            output.list(
                    nodes,
                    new TextTable<>(
                            Api.FirewallNode::of,
                            node -> new TableRow()
                                    .text("NODE", node.name())
                                    .text("STATE", node.state())
                                    .text("NOTE", node.message())),
                    "");
        }
        notes(output, "Warning: ", firewall.warnings());
        output.done(firewall, summary(firewall));
    }

    @Command(name = "show", description = "Prints the confirmed configuration.")
    void show(@Mixin GlobalOptions options) {
        Api.Firewall firewall = Api.Firewall.of(options.client().get(FIREWALL));
        if (!options.output().isMachineReadable()) {
            options.output()
                    .lines(firewall.text()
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
        Api.ApplyFirewallRequest body = new Api.ApplyFirewallRequest()
                .text(TextFile.read(file))
                .timeoutSeconds(seconds)
                .force(force)
                .ssh(SshLogin.find().orElse(null));
        if (planOnly) {
            printPlan(options.output(), Api.FirewallPlan.of(options.client().post(FIREWALL + ":plan", body)));
            return;
        }
        Api.Firewall applied = Api.Firewall.of(options.client().put(FIREWALL, body));
        try {
            // Asking the nodes also waits for them, so that the next login meets the new rules.
            status(options);
        } catch (CliException e) {
            options.output().note("Cannot ask the nodes: " + e.getMessage());
            options.output().done(applied, summary(applied));
        }
    }

    private static void printPlan(OutputPrinter output, Api.FirewallPlan plan) {
        output.list(
                output.isMachineReadable() ? plan.json() : plan.accessJson(),
                new TextTable<>(
                        Api.FirewallAccess::of,
                        row -> new TableRow()
                                .text("ON", row.targets())
                                .text("DIRECTION", row.direction())
                                .text("PORTS", row.ports())
                                .text("BEFORE", row.before())
                                .text("AFTER", row.changed() ? row.after() : "(unchanged)")),
                "Nothing is filtered, before or after.");
        notes(output, "Warning: ", plan.warnings());
        notes(output, "Needs --force: ", plan.blockers());
    }

    @Command(name = "confirm", description = "Keeps the pending change. Run it over a new connection.")
    void confirm(
            @Mixin GlobalOptions options,
            @Option(names = "--force", description = "Confirm without proof that you can still connect.")
                    boolean force) {
        for (int attempt = 1; ; attempt++) {
            try {
                ApiReply answer = options.client()
                        .copy()
                        .post(
                                FIREWALL + ":confirm",
                                new Api.ConfirmFirewallRequest()
                                        .force(force)
                                        .ssh(SshLogin.find()
                                                .map(Api.ConfirmFirewallRequest.Ssh::of)
                                                .orElse(null)));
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
                .done(options.client().post(FIREWALL + ":rollback", Json.object()), "The change is rolled back.");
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
        Api.FirewallVerdict verdict = Api.FirewallVerdict.of(options.client().get(FIREWALL + query));
        if (options.output().isMachineReadable()) {
            options.output().document(verdict);
        } else if (verdict.hasRule()) {
            Api.FirewallRule rule = verdict.rule();
            String line = rule.hasLine() ? " (line " + rule.line() + ")" : "";
            options.output()
                    .value(CellFormatter.text("%s on node '%s' by [%s] %s%s"
                            .formatted(verdict.action(), verdict.node(), rule.section(), rule.text(), line)));
        } else {
            options.output().value("ACCEPT: the firewall does not filter this connection.");
        }
    }

    @Command(name = "rules", description = "Lists a node's rules in order, with their counters.")
    void rules(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Name or id of the node.") String node) {
        TextTable<Api.FirewallCounter> table = new TextTable<>(
                Api.FirewallCounter::of,
                counter -> new TableRow()
                        .text("CHAIN", counter.rule().chain())
                        .text("PACKETS", counter.packetsJson())
                        .text("ACTION", counter.rule().action())
                        .text("SECTION", counter.rule().section())
                        .text("LINE", counter.rule().lineJson())
                        .text("RULE", counter.rule().text()));
        options.output().list(activity(options, node).rulesJson(), table, "The node has no rules.");
    }

    @Command(name = "log", description = "Lists the last 1000 packets that a node has logged.")
    void log(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Name or id of the node.") String node) {
        TextTable<Api.FirewallLogEntry> table = new TextTable<>(
                Api.FirewallLogEntry::of,
                entry -> new TableRow()
                        .time("TIME", entry.at())
                        .text("ACTION", entry.action())
                        .text("PROTOCOL", entry.protocol())
                        .text("FROM", entry.source())
                        .text("TO", entry.destination())
                        .text("RULE", entry.rule()));
        options.output()
                .list(
                        activity(options, node).logJson(),
                        table,
                        "Nothing is logged. 'log_level_in: info' logs what the policy drops.");
    }

    @Command(name = "macros", description = "Lists the services that rules can name.")
    void macros(@Mixin GlobalOptions options) {
        TextTable<Api.FirewallMacro> table = new TextTable<>(
                Api.FirewallMacro::of,
                macro -> new TableRow().text("MACRO", macro.name()).text("PORTS", macro.services()));
        ApiReply reply = options.client().get(FIREWALL + "/macros");
        options.output().list(reply, table, "");
    }

    private static Api.FirewallActivity activity(GlobalOptions options, String node) {
        Api.FirewallActivity activity =
                Api.FirewallActivity.of(options.client().get(ApiRequests.of("firewall/nodes", node)));
        String state = CellFormatter.text(activity.node().state());
        if (!state.equals("active")) {
            options.output()
                    .note("Firewall state: %s. %s"
                            .formatted(state, CellFormatter.text(activity.node().message())));
        }
        return activity;
    }

    private static String summary(Api.Firewall firewall) {
        if (firewall.hasPending()) {
            return "The change by %s is rolled back in %s seconds.\nTo keep it, run 'covey firewall confirm' from a new SSH login or another machine."
                    .formatted(
                            CellFormatter.text(firewall.pending().author()),
                            firewall.pending().remainingSeconds());
        }
        return "The firewall is " + (firewall.enabled() ? "enabled." : "disabled.");
    }

    private static void notes(OutputPrinter output, String prefix, List<String> texts) {
        texts.forEach(each -> output.note(prefix + CellFormatter.text(each)));
    }
}
