package dev.covey.cli.command;

import dev.covey.cli.client.Client;
import dev.covey.cli.output.Output;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey master} commands. */
@Command(name = "master", description = "Adds, removes and swaps masters.")
public final class MasterCommands {

    private static final String ALL = "masters";
    private static final String EVENTS = "events";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public MasterCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "add", description = "Promotes a node to master. Its workloads keep running.")
    void add(
            @Mixin Connection connection,
            @Mixin Patience patience,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node) {
        Client client = connection.client();
        JsonNode changed = client.post(Api.of(ALL), Api.body("node", node)).json();
        String id = changed.path("id").asString();
        String seat = seat(client, id);
        if (patience.wait && seat.isEmpty()) {
            patience.first(
                    connection,
                    clock,
                    EVENTS,
                    event -> regroups(event) && !seat(client, id).isEmpty(),
                    ("Node '%s' is being promoted, but the other masters did not admit it within"
                                    + " %s. See 'covey events' and 'covey node show'.")
                            .formatted(node, patience.timeout));
            seat = seat(client, id);
        }
        connection.output().done(changed, said(node, seat));
    }

    private static String said(String node, String seat) {
        return switch (seat) {
            case "voter" -> "Node '%s' is a master and votes.".formatted(node);
            case "learner" ->
                    ("Node '%s' is a master, without a vote for now: voters are added in pairs to"
                                    + " keep their number odd. See 'covey masters'.")
                            .formatted(node);
            default -> "Node '%s' is becoming a master. See 'covey masters'.".formatted(node);
        };
    }

    @Command(name = "remove", description = "Demotes a master to a worker.")
    void remove(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Mixin Patience patience,
            @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
            @Option(names = "--plan", description = "Show the effect without changing anything.")
                    boolean plan,
            @Option(names = "--force", description = "Proceed even if this lowers fault tolerance.")
                    boolean force) {
        Client client = connection.client();
        Output output = connection.output();
        String path = Api.of(ALL, node);
        if (plan) {
            output.show(client.delete(path + "?plan=true").json());
            return;
        }
        confirm.ask("Demote master '" + node + "'");
        String id = client.get(Api.of(NodeCommands.ALL, node)).json().path("id").asString();
        client.delete(path + (force ? "?force=true" : ""));
        boolean there = !seat(client, id).isEmpty();
        if (patience.wait && there) {
            patience.first(
                    connection,
                    clock,
                    EVENTS,
                    event -> regroups(event) && seat(client, id).isEmpty(),
                    "Node '%s' is being demoted, but is still a master after %s. See 'covey events'."
                            .formatted(node, patience.timeout));
            there = false;
        }
        output.gone(node, "Node '%s' %s a worker.".formatted(node, there ? "becomes" : "is"));
    }

    private static boolean regroups(JsonNode event) {
        return event.path("reason").asString("").equals("quorum_changed");
    }

    /** Returns "voter" or "learner"; empty if the node is not a master. */
    private static String seat(Client client, String id) {
        for (JsonNode master : client.get(Api.of(ALL)).json().path("items")) {
            if (master.path("node").asString("").equals(id)) {
                return master.path("voter").asBoolean(false) ? "voter" : "learner";
            }
        }
        return "";
    }

    @Command(
            name = "swap",
            description =
                    "Swaps the active master with a worker. The swap starts once you confirm it"
                            + " with a code.")
    void swap(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NODE", description = "Worker that becomes the active master.")
                    String node) {
        String path = Api.of(NodeCommands.ALL, node) + ":makeMaster";
        JsonNode answer = connection.client().post(path, Api.body()).json();
        Output output = connection.output();
        if (!answer.has("confirmation")) {
            output.done(answer, "Node '" + node + "' is the active master.");
            return;
        }
        String id = answer.path("id").asString();
        output.done(
                answer,
                ("Confirm the swap within ten minutes. To get the code, run 'covey operation show"
                     + " %s --code' as root on the active master. Then run 'covey operation confirm"
                     + " %1$s CODE'.")
                        .formatted(id));
    }

    @Command(name = "transfer", description = "Makes a standby the active master.")
    void transfer(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NODE", description = "Standby master to make active.")
                    String node) {
        String path = Api.of(NodeCommands.ALL, node) + ":makeMaster";
        var changed = connection.client().post(path, Api.body());
        connection.output().done(changed.json(), "Node '" + node + "' is the active master.");
    }
}
