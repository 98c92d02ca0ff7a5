package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey master} commands. */
@Command(name = "master", description = "Adds, removes and swaps masters.")
public final class MasterCommands {

    private static final String ALL = "masters";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public MasterCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "add", description = "Promotes a node to master. Its workloads keep running.")
    void add(
            @Mixin GlobalOptions options,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node) {
        ApiClient client = options.client();
        Api.Node changed = Api.Node.of(client.post(ApiRequests.of(ALL), new Api.AddMasterRequest().node(node)));
        String id = changed.id();
        String quorumRole = votingRole(client, id);
        if (waitOptions.wait && quorumRole.isEmpty()) {
            quorumRole = waitOptions
                    .waiter(options, clock)
                    .until(
                            () -> Optional.of(votingRole(client, id)).filter(role -> !role.isEmpty()),
                            ("Node '%s' is being promoted, but the other masters did not admit it within"
                                            + " %s. See 'covey events' and 'covey node show'.")
                                    .formatted(node, waitOptions.timeout()));
        }
        options.output().done(changed, describeRole(node, quorumRole));
    }

    private static String describeRole(String node, String quorumRole) {
        return switch (quorumRole) {
            case "voter" -> "Node '%s' is a master and votes.".formatted(node);
            case "learner" ->
                "Node '%s' is a master. It gets its vote once it has caught up and the number of voters can stay odd. See 'covey masters'."
                        .formatted(node);
            default -> "Node '%s' is becoming a master. See 'covey masters'.".formatted(node);
        };
    }

    @Command(name = "remove", description = "Demotes a master to a worker.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
            @Option(names = "--plan", description = "Show the effect without changing anything.") boolean plan,
            @Option(names = "--force", description = "Proceed even if this lowers fault tolerance.") boolean force) {
        ApiClient client = options.client();
        OutputPrinter output = options.output();
        String path = ApiRequests.of(ALL, node);
        if (plan) {
            output.plan(client.delete(path + "?plan=true"));
            return;
        }
        confirm.ask("Demote master '" + node + "'");
        String id =
                Api.Node.of(client.get(ApiRequests.of(NodeCommands.ALL, node))).id();
        boolean local = options.usesLocalMaster();
        client.delete(path + (force ? "?force=true" : ""));
        boolean there = !votingRole(client, id).isEmpty();
        if (waitOptions.wait && there) {
            // A demotion of this machine ends root's access to the API here.
            waitOptions
                    .waiter(options, clock)
                    .untilTrue(
                            () -> (local && options.isLocalWorker())
                                    || votingRole(client, id).isEmpty(),
                            "Node '%s' is being demoted, but is still a master after %s. See 'covey events'."
                                    .formatted(node, waitOptions.timeout()));
            there = false;
        }
        output.deleted(node, "Node '%s' %s a worker.".formatted(node, there ? "becomes" : "is"));
    }

    /** Returns "voter" or "learner"; empty if the node is not a master. */
    private static String votingRole(ApiClient client, String id) {
        for (Api.Masters.Item master :
                Api.Masters.of(client.get(ApiRequests.of(ALL))).items()) {
            if (master.node().equals(id)) {
                return master.voter() ? "voter" : "learner";
            }
        }
        return "";
    }

    @Command(
            name = "swap",
            description =
                    "Swaps the active master with a worker. The swap starts once you confirm it" + " with a code.")
    void swap(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Worker that becomes the active master.") String node) {
        String path = ApiRequests.of(NodeCommands.ALL, node) + ":makeMaster";
        Api.Operation answer = Api.Operation.of(options.client().post(path, Json.object()));
        OutputPrinter output = options.output();
        if (!answer.hasConfirmation()) {
            output.done(answer, "Node '" + node + "' is the active master.");
            return;
        }
        String id = answer.id();
        output.done(
                answer,
                ("Confirm the swap within ten minutes. To get the code, run 'covey operation show"
                                + " %s --code' as root on the active master. Then run 'covey operation confirm"
                                + " %1$s CODE'.")
                        .formatted(id));
    }

    @Command(name = "transfer", description = "Makes a standby the active master.")
    void transfer(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NODE", description = "Standby master to make active.") String node) {
        String path = ApiRequests.of(NodeCommands.ALL, node) + ":makeMaster";
        var changed = options.client().post(path, Json.object());
        options.output().done(changed, "Node '" + node + "' is the active master.");
    }
}
