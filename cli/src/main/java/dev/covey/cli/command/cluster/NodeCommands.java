package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.KindCommands;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.command.StatusReport;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.cluster.CoreKinds;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey node} commands that are not derived from the kind. */
@Command(name = "node", subcommands = ReaddressCommand.class)
public final class NodeCommands {

    static final String ALL = "nodes";
    static final String PURPOSES = "What the new worker may be given: any of vpn,instances,balancer. Defaults to all.";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public NodeCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists nodes.")
    void list(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        print(globalOptions, options);
    }

    static void print(GlobalOptions globalOptions, StatusOptions options) {
        TextTable<Api.Node> table = new TextTable<>(
                Api.Node::of,
                node -> new TableRow()
                        .text("NAME", node.name())
                        .text("ROLES", node.roles())
                        .text("STATE", state(node))
                        .text("ZONE", node.zone())
                        .text("ADDRESS", node.publicAddress())
                        .text("CPU", CellFormatter.percent(node.live().cpuJson()))
                        .bytes("MEMORY", node.live().memoryUsedBytesJson())
                        .text("ONLINE", node.live().onlineJson())
                        .bytes("TRAFFIC", node.trafficBytesJson())
                        .text("WARNINGS", node.status().warnings()));
        Optional<StatusReport> report = options.examine(globalOptions);
        JsonNode nodes = report.map(found -> found.withProblems(found.nodes()))
                .orElseGet(() -> globalOptions.client().list(ApiRequests.of(ALL)));
        globalOptions.output().list(nodes, table, "There are no nodes.");
        report.ifPresent(found -> found.finish(globalOptions.output()));
    }

    private static String state(Api.Node node) {
        String state = CellFormatter.text(node.status().state());
        if (state.equals("Ready") && node.hasSlow()) {
            state += ", slow";
        }
        if (node.hasDegraded()) {
            state += ", degraded";
        }
        if (node.hasNeedsReboot()) {
            state += ", needs reboot";
        }
        if (node.status().json().has(StatusReport.LAST_KNOWN)) {
            state += " (was " + CellFormatter.text(node.status().json().path(StatusReport.LAST_KNOWN)) + ")";
        }
        String availability = CellFormatter.text(node.availability());
        String active = node.active() ? ", active master" : "";
        return (availability.isEmpty() || availability.equals("active") ? state : state + ", " + availability) + active;
    }

    @Command(name = "connect", description = "Adds a server to the cluster over SSH.")
    void connect(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Mixin SshTargetOptions target,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "Name of the new node. Defaults to the server's host name.")
                    @Nullable
                    String name,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "worker",
                            description = "Role of the new node: worker (default), master, master,worker,"
                                    + " witness or observer.")
                    String role,
            @Option(names = "--purposes", paramLabel = "LIST", split = ",", description = PURPOSES) @Nullable
                    List<String> purposes,
            @Option(
                            names = "--no-packages",
                            description = "Do not install the distribution's packages for these purposes.")
                    boolean noPackages) {
        Api.ConnectNodeRequest fields = new Api.ConnectNodeRequest()
                .name(name)
                .role(role)
                .purposes(purposes)
                .installPackages(noPackages ? false : null);
        follow.await(globalOptions, target.send(globalOptions.client(), ApiRequests.of(ALL), fields), clock);
    }

    @Command(name = "prepare", description = "Installs the distribution's packages that a node needs for its work.")
    void prepare(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
            @ApiField("programs")
                    @Option(
                            names = "--for",
                            paramLabel = "LIST",
                            split = ",",
                            description =
                                    "Any of vpn,instances,balancer,machines,backups. Defaults to the worker's purposes.")
                    @Nullable
                    List<String> programs) {
        var reply = globalOptions
                .client()
                .post(ApiRequests.of(ALL, node) + ":prepare", new Api.PrepareNodeRequest().programs(programs));
        follow.awaitResult(globalOptions, reply, clock, "Done.");
    }

    @Command(
            name = "reboot",
            description = {
                "Reboots machines one at a time, and optionally installs their updates first.",
                "It keeps the quorum, waits until each node and all workloads are healthy, and moves singletons back. It stops at the first failure; 'covey operation retry' goes on from there."
            })
    void reboot(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin RebootOptions reboot) {
        String path = ApiRequests.of(ALL) + ":reboot";
        OutputPrinter output = globalOptions.output();
        ApiReply plan = globalOptions.client().post(path + "?plan=true", reboot.request());
        if (reboot.plan) {
            output.plan(plan);
        } else {
            CellFormatter.texts(Api.Plan.of(plan).effects()).forEach(output::note);
            confirm.ask("Reboot these machines");
            ApiReply started = confirm.client(globalOptions).post(path, reboot.request());
            output.note("The masters go on without this command. See 'covey operation show %s'."
                    .formatted(CellFormatter.text(Api.Operation.of(started).id())));

            follow.awaitResult(globalOptions, started, clock, "Done:");
        }
    }

    @Command(name = "approve", description = "Approves a pending join request.")
    void approve(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "NAME", description = "The requested node name, or the request's id.")
                    String machine) {
        PendingJoins.decide(globalOptions, machine, "approve", "'%s' with the key %s is approved.");
    }

    @Command(name = "reject", description = "Rejects a pending join request.")
    void reject(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "NAME", description = "The requested node name, or the request's id.")
                    String machine) {
        PendingJoins.decide(globalOptions, machine, "reject", "Rejected '%s' with key %s.");
    }

    @Command(name = "show", description = "Shows one node, and what its ports and addresses are used for.")
    void show(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node) {
        String path = ApiRequests.of(ALL, node);
        Api.Node found = Api.Node.of(globalOptions.client().get(path));
        Api.ClaimList claims = Api.ClaimList.of(globalOptions.client().list(path + "/claims"));
        found.object().set("claims", claims.itemsJson());
        OutputPrinter output = globalOptions.output();
        KindCommands.columns(CoreKinds.NODE).show(output, found);
        if (!output.isMachineReadable()) {
            output.value("");
            output.value("%-26s%s".formatted("PORT, ADDRESS OR NAME", "USED BY"));
            claims.items()
                    .forEach(claim -> output.value("%-25s %s"
                            .formatted(CellFormatter.text(claim.value()), CellFormatter.text(claim.owner()))));
        }
    }

    @Command(name = "workloads", description = "Shows what a node runs, and what each operation does to it.")
    void workloads(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node) {
        Api.WorkloadList all =
                Api.WorkloadList.of(globalOptions.client().list(ApiRequests.of(ALL, node) + "/workloads"));
        OutputPrinter output = globalOptions.output();
        if (output.isMachineReadable() || all.items().isEmpty()) {
            output.done(all, "The node has no workloads.");
            return;
        }
        for (Api.Workload workload : all.items()) {
            output.value(CellFormatter.text(workload.kind()) + ": "
                    + String.join(", ", CellFormatter.texts(workload.names())));
            Api.Workload.Outcomes outcomes = workload.outcomes();
            output.lines(List.of(
                    outcome("Agent restarts", outcomes.agentRestart()),
                    outcome("Node reboots", outcomes.reboot()),
                    outcome("Node is drained", outcomes.drain()),
                    outcome("Node is removed", outcomes.removal()),
                    outcome("Node is lost", outcomes.loss()),
                    outcome("Cluster restored", outcomes.restore())));
        }
    }

    private static String outcome(String operation, String text) {
        return "  %-18s%s".formatted(operation, CellFormatter.text(text));
    }

    @Command(name = "rename", description = "Renames a node.")
    void rename(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
            @Parameters(paramLabel = "NEW", description = "New name.") String name) {
        var body = new Api.UpdateNodeRequest().name(name);
        ApiReply reply = globalOptions.client().patch(ApiRequests.of(ALL, node), body);
        globalOptions.output().done(reply, "Node '%s' is now '%s'.".formatted(node, name));
    }

    @Command(name = "remove", description = "Removes a node permanently and revokes its keys.")
    void remove(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
            @Option(names = "--plan", description = "Show what would be removed without changing anything.")
                    boolean plan,
            @Option(names = "--force", description = "Remove a master even if this lowers fault tolerance.")
                    boolean force,
            @Option(
                            names = "--compromised",
                            description = "Somebody else controls it: remove it even with instances, order new"
                                    + " certificates, and list the secrets that you must replace.")
                    boolean compromised) {
        String path = ApiRequests.of(ALL, node) + (compromised ? "?compromised=true" : "");
        String and = compromised ? "&" : "?";
        OutputPrinter output = globalOptions.output();
        // A person sees what the removal does before confirming it.
        if (plan || (!confirm.yes && !output.isMachineReadable())) {
            output.plan(globalOptions.client().delete(path + and + "plan=true"));
        }
        if (plan) {
            return;
        }
        confirm.ask("Remove node '" + node + "' permanently");
        var reply = confirm.client(globalOptions).delete(path + (force ? and + "force=true" : ""));
        if (compromised) {
            follow.awaitResult(globalOptions, reply, clock, "Node '" + node + "' removed:");
        } else {
            output.deleted(node, "Node '" + node + "' removed.");
        }
    }
}
