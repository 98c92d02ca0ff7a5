package dev.covey.cli.command;

import dev.covey.cli.client.Client;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Clusters that this one shows. */
@Command(name = "cluster", description = "Clusters: this one and those it shows.")
public final class ClusterCommands {

    private final InstantSource clock;

    /** Waits by a clock. */
    public ClusterCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists clusters, one's own first.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("STATE", "/status/state"),
                        Column.at("MASTERS", "/counts/masters"),
                        Column.at("WORKERS", "/counts/workers"),
                        Column.at("USERS", "/counts/users"),
                        Column.at("ONLINE", "/counts/online"),
                        new Column("SEEN", ClusterCommands::seen),
                        Column.at("ID", "/id"));
        connection
                .output()
                .list(connection.client().list(Client.CLUSTERS), table, "There are no clusters.");
    }

    private static String seen(JsonNode cluster) {
        if (cluster.path("self").asBoolean(false) || cluster.has("elastic")) {
            return "now";
        }
        String at = Cells.time(cluster.at("/link/seenAt"));
        return at.isEmpty() ? "never" : at;
    }

    @Command(name = "show", description = "Shows this cluster, or another that is shown here.")
    void show(
            @Mixin Connection connection,
            @Parameters(
                            paramLabel = "CLUSTER",
                            arity = "0..1",
                            description = "Its name or id (default: this one).")
                    @Nullable String cluster) {
        Client client = connection.client();
        String path = cluster == null ? Api.cluster() : client.cluster(cluster);
        connection.output().show(client.get(path).json());
    }

    @Command(
            name = "create",
            description =
                    "Makes an elastic cluster: instances behind one port of your workers, as many"
                            + " as their load needs; or a fixed number of servers in a cloud.")
    void create(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Mixin ElasticOptions elastic,
            @Parameters(index = "0", paramLabel = "NAME", description = "What it is to be called.")
                    String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "What its instances are made of.")
                    String image,
            @Option(
                            names = "--cloud",
                            paramLabel = "CLOUD",
                            description = "The cloud that it is to run in; default: your workers.")
                    @Nullable String cloud,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "What they run; default: what their image says.")
                    @Nullable List<String> command) {
        ObjectNode body =
                elastic.body("name", name, "image", image, "cloud", cloud, "command", command);
        body.set("rollout", elastic.rollout(null, null));
        follow.until(connection, connection.client().post(Client.CLUSTERS, body).json(), clock);
    }

    @Command(
            name = "rollout",
            description =
                    "Has the instances of an elastic cluster replaced by new ones, while as many as"
                            + " before answer. If the new ones do not answer, the old ones stay.")
    void rollout(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Mixin ElasticOptions elastic,
            @Parameters(paramLabel = "CLUSTER", description = "Its name or id.") String cluster,
            @Option(
                            names = "--image",
                            paramLabel = "IMAGE",
                            description = "What the new ones are made of (default: as now said).")
                    @Nullable String image,
            @Option(
                            names = "--lazy",
                            description = "Replace none: only those that are made anyway are new.")
                    boolean lazy,
            @Option(
                            names = "--canary",
                            paramLabel = "N",
                            description =
                                    "Replace so many and let the others wait, until the command is"
                                            + " given without it.")
                    @Nullable Integer canary) {
        ObjectNode body = elastic.body("image", image);
        body.set("rollout", elastic.rollout(lazy ? "lazy" : "rolling", canary));
        Client client = connection.client();
        JsonNode answer = client.patch(client.cluster(cluster), body).json();
        if (answer.has("attempt")) {
            follow.until(connection, answer, clock);
        } else {
            connection.output().done(answer, "There is nothing to replace.");
        }
    }

    @Command(
            name = "scale",
            description =
                    "Has an elastic cluster have so many instances whatever they do, or go by its"
                            + " load again.")
    void scale(
            @Mixin Connection connection,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = "Its name or id.")
                    String cluster,
            @Parameters(
                            index = "1",
                            paramLabel = "N|auto",
                            description = "How many, or auto to go by its load.")
                    String size) {
        if (!size.matches("[1-9][0-9]{0,2}|auto")) {
            throw new Refusal(
                    ExitCode.USAGE,
                    "Expected a number or auto, but found '%s'.".formatted(Cells.quoted(size)));
        }
        int fixed = size.equals("auto") ? 0 : Integer.parseInt(size);
        Client client = connection.client();
        connection
                .output()
                .done(
                        client.patch(client.cluster(cluster), Api.body("fixedSize", fixed)).json(),
                        fixed == 0
                                ? "Cluster '%s' goes by its load.".formatted(cluster)
                                : "Cluster '%s' is to have %d instances."
                                        .formatted(cluster, fixed));
    }

    @Command(
            name = "simulate",
            description =
                    "Shows how many instances an elastic cluster would have with a load that you"
                        + " make up, and with other settings if you give some. Nothing is changed.")
    void simulate(
            @Mixin Connection connection,
            @Mixin ElasticOptions elastic,
            @Parameters(paramLabel = "CLUSTER", description = "Its name or id.") String cluster,
            @Option(
                            names = "--load",
                            required = true,
                            paramLabel = "MINUTE:WORK",
                            description =
                                    "From that minute on there is so much to do: requests a second"
                                            + " or connections in all; of processors, how many"
                                            + " instances it keeps busy.")
                    List<String> load,
            @Option(
                            names = "--minutes",
                            paramLabel = "N",
                            defaultValue = "60",
                            description = "How long it is played (default: ${DEFAULT-VALUE}).")
                    int minutes) {
        ObjectNode body = elastic.body("minutes", minutes);
        ArrayNode list = body.putArray("load");
        load.forEach(each -> list.add(demand(each)));
        Client client = connection.client();
        JsonNode played = client.post(client.cluster(cluster) + ":simulate", body).json();
        Table table =
                new Table(
                        new Column("AT", change -> minute(change.path("seconds").asLong(0))),
                        Column.at("INSTANCES", "/size"),
                        Column.at("WHY", "/why"));
        connection
                .output()
                .list(
                        Json.object().set("items", played.path("changes")),
                        table,
                        "It stays at %d.".formatted(played.path("size").asInt(0)));
    }

    private static ObjectNode demand(String text) {
        if (!text.matches("[0-9]{1,5}:[0-9]{1,9}(\\.[0-9]{1,6})?")) {
            throw new Refusal(
                    ExitCode.USAGE,
                    "Expected --load to be like 10:2.5, but found '%s'."
                            .formatted(Cells.quoted(text)));
        }
        int colon = text.indexOf(':');
        return Json.object()
                .put("minute", Integer.parseInt(text.substring(0, colon)))
                .put("work", Double.parseDouble(text.substring(colon + 1)));
    }

    private static String minute(long seconds) {
        return "%d:%02d".formatted(seconds / 60, seconds % 60);
    }

    @Command(
            name = "link",
            description =
                    "Shows a cluster here that lives on other servers. It needs nothing of this one"
                            + " to live.")
    void link(@Mixin Connection connection, @Mixin Follow follow, @Mixin ClusterContact link) {
        follow.until(
                connection, connection.client().post(Client.CLUSTERS, link.body()).json(), clock);
    }

    @Command(
            name = "connect",
            description =
                    "Founds a new cluster on a server over SSH and shows it here. It needs nothing"
                            + " of this one to live.")
    void connect(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Mixin SshTarget target,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            required = true,
                            description = "The new cluster's name.")
                    String name) {
        JsonNode started =
                target.send(connection.client(), Client.CLUSTERS, Api.body("name", name));
        follow.until(connection, started, clock);
    }

    @Command(
            name = "delete",
            aliases = "unlink",
            description =
                    "Deletes an elastic cluster with its instances; or lets go of a linked one,"
                            + " whose servers go on: its card stays, archived.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "CLUSTER", description = "Its name or id.") String cluster,
            @Option(names = "--plan", description = "Only show what would happen.") boolean plan,
            @Option(names = "--forget", description = "Take the card away, too.") boolean forget) {
        String of = connection.client().cluster(cluster);
        String path = of + "?forget=" + forget;
        if (plan) {
            connection.output().show(connection.client().delete(path + "&plan=true").json());
            return;
        }
        if (connection.client().get(of).json().has("elastic")) {
            confirm.ask("Delete cluster '" + cluster + "' with its instances and their disks");
            connection.client().delete(path);
            connection.output().gone(cluster, "Cluster '%s' is deleted.".formatted(cluster));
            return;
        }
        confirm.ask("Let go of cluster '" + cluster + "', which goes on by itself");
        connection.client().delete(path);
        connection
                .output()
                .gone(
                        cluster,
                        "Cluster '%s' goes on by itself and is %s here."
                                .formatted(cluster, forget ? "forgotten" : "archived"));
    }

    @Command(name = "update", description = "Changes this cluster, or an elastic one.")
    void update(
            @Mixin Connection connection,
            @Mixin ElasticOptions elastic,
            @Parameters(
                            paramLabel = "CLUSTER",
                            arity = "0..1",
                            description = "Its name or id (default: this one).")
                    @Nullable String cluster,
            @Option(names = "--name", paramLabel = "NAME", description = "Another name.")
                    @Nullable String name,
            @Option(
                            names = "--profile-title",
                            paramLabel = "TEXT",
                            description = "What users' apps show.")
                    @Nullable String profileTitle,
            @Option(
                            names = "--support-url",
                            paramLabel = "URL",
                            description = "Where users find help.")
                    @Nullable String supportUrl,
            @Option(
                            names = "--election-timeout",
                            paramLabel = "TIME",
                            description =
                                    "How long the active master may be silent before another takes"
                                            + " over: up to 30s (default 2s).")
                    @Nullable String electionTimeout) {
        ObjectNode body =
                elastic.body("name", name, "profileTitle", profileTitle, "supportUrl", supportUrl);
        if (electionTimeout != null) {
            body.put("electionTimeoutMillis", Api.span(electionTimeout).toMillis());
        }
        ObjectNode rollout = elastic.rollout(null, null);
        if (!rollout.isEmpty()) {
            body.set("rollout", rollout);
        }
        Client client = connection.client();
        String path = cluster == null ? Api.cluster() : client.cluster(cluster);
        connection.output().done(client.patch(path, body).json(), "The cluster is changed.");
    }
}
