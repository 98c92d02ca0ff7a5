package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.LogOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.cluster.BrandingOptions;
import dev.covey.cli.command.cluster.ClusterDeleteCommand;
import dev.covey.cli.command.cluster.ClusterLinkOptions;
import dev.covey.cli.command.cluster.ExposureOptions;
import dev.covey.cli.command.cluster.FailoverOptions;
import dev.covey.cli.command.cluster.ShopOptions;
import dev.covey.cli.command.cluster.SshTargetOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey cluster} commands, for this cluster and for linked and elastic ones. */
@Command(
        name = "cluster",
        subcommands = ClusterDeleteCommand.class,
        description = "Manages this cluster, linked and elastic clusters.")
public final class ClusterCommands {

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public ClusterCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists clusters, starting with this one.")
    void list(@Mixin GlobalOptions options) {
        TextTable<Api.Cluster> table = new TextTable<>(
                Api.Cluster::of,
                cluster -> new TableRow()
                        .text("NAME", cluster.name())
                        .text("STATE", cluster.status().state())
                        .text("MASTERS", cluster.counts().mastersJson())
                        .text("WORKERS", cluster.counts().workersJson())
                        .text("USERS", cluster.counts().usersJson())
                        .text("ONLINE", cluster.counts().onlineJson())
                        .text("SEEN", seen(cluster))
                        .text("ID", cluster.id()));
        Api.ClusterList all = Api.ClusterList.of(options.client().list(ApiClient.CLUSTERS));
        boolean hides = all.items().stream().anyMatch(ClusterCommands::isOnlyApplication);
        if (hides) {
            all.items(all.items().stream()
                    .filter(each -> !isOnlyApplication(each))
                    .toList());
        }
        options.output().list(all, table, "There are no clusters.");
        if (hides && !options.output().isMachineReadable()) {
            options.output().note("For services and jobs, see 'covey service list' and 'covey job list'.");
        }
    }

    /** A stateless service with a port scales behind load balancers, so it is an elastic cluster too. */
    private static boolean isOnlyApplication(Api.Cluster cluster) {
        Api.Elastic elastic = cluster.elastic();
        return !elastic.application().isEmpty() && (elastic.stateful() || elastic.port() == 0);
    }

    private static String seen(Api.Cluster cluster) {
        if (cluster.self() || cluster.hasElastic()) {
            return "now";
        }
        String at = CellFormatter.time(cluster.link().seenAt());
        return at.isEmpty() ? "never" : at;
    }

    @Command(
            name = "shutdown",
            description = {
                "Stops all workloads and powers all machines off.",
                "Volumes are replicated first. To start the cluster again, power the machines on in any order."
            })
    void shutdown(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Option(names = "--force", description = "Leave out the nodes that are not ready or cannot power off.")
                    boolean force) {
        String name =
                Api.Cluster.of(options.client().get(ApiRequests.cluster())).name();
        confirm.ask("Power off all machines of cluster '%s'".formatted(CellFormatter.text(name)));
        follow.awaitResult(
                options,
                options.client().post(ApiRequests.of("nodes") + ":shutdown", new Api.ShutdownRequest().force(force)),
                clock,
                "Powering off");
    }

    @Command(name = "show", description = "Shows one cluster.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(
                            paramLabel = "CLUSTER",
                            arity = "0..1",
                            description = "The cluster's name or id. Defaults to this cluster.")
                    @Nullable
                    String cluster) {
        ApiClient client = options.client();
        String path = cluster == null ? ApiRequests.cluster() : client.cluster(cluster);
        Api.Cluster found = Api.Cluster.of(client.get(path));
        ClusterSummary.of(found).show(options.output(), found);
    }

    @Command(
            name = "create",
            abbreviateSynopsis = true,
            description = "Creates an elastic cluster. Its instances run behind a load balancer, on your"
                    + " workers or in a cloud, and scale with load. See also 'covey service' and 'covey job'.")
    void create(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfCluster elastic,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "Name of an image, or a reference to a registry such as nginx:stable.")
                    String image,
            @Option(names = "--cloud", paramLabel = "CLOUD", description = "Cloud to run in. Defaults to your workers.")
                    @Nullable
                    String cloud,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command to run in each instance. Defaults to the image's" + " command.")
                    @Nullable
                    List<String> command) {
        Api.CreateClusterRequest body = Api.CreateClusterRequest.of(elastic.body(options))
                .name(name)
                .image(image)
                .cloud(cloud)
                .command(command);
        ElasticClient.awaitRollout(options, follow, confirm.client(options).post(ApiClient.CLUSTERS, body), clock);
    }

    @Command(
            name = "rollout",
            abbreviateSynopsis = true,
            description = "Starts a rolling update of an elastic cluster." + RolloutOptions.DESCRIPTION)
    void rollout(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Mixin OperationFollower follow,
            @Mixin ElasticOptions.OfCluster elastic,
            @Mixin RolloutOptions rollout,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster) {
        Api.UpdateClusterRequest body = rollout.addTo(elastic.body(options));
        ElasticClient.ofCluster(options, cluster).rollOut(body, confirm, follow, clock);
    }

    @Command(
            name = "rollback",
            description =
                    "Rolls out an earlier version of an elastic cluster again. Secrets keep their present values, and the release command does not run.")
    void rollback(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @ApiField("version")
                    @Option(
                            names = "--to",
                            paramLabel = "VERSION",
                            description =
                                    "A number from 'covey cluster history'. Defaults to the last healthy version before this one.")
                    @Nullable
                    Integer version) {
        ElasticClient.ofCluster(options, cluster).rollBack(follow, version, clock);
    }

    @Command(name = "history", description = "Lists the kept versions of an elastic cluster.")
    void history(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster) {
        ElasticClient.ofCluster(options, cluster).history();
    }

    @Command(name = "logs", description = "Prints an elastic cluster's instance logs and access log.")
    int logs(
            @Mixin GlobalOptions options,
            @Mixin LogOptions asked,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster) {
        return ElasticClient.ofCluster(options, cluster).logs(asked);
    }

    @Command(name = "scale", description = "Sets a fixed size or resumes autoscaling.")
    void scale(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @Parameters(index = "1", paramLabel = "N|auto", description = "Number of instances, or 'auto'.")
                    String size) {
        ElasticClient.ofCluster(options, cluster).scale(size);
    }

    @Command(
            name = "simulate",
            abbreviateSynopsis = true,
            description = "Simulates autoscaling under a given load. You can try other settings too;"
                    + " nothing is changed.")
    void simulate(
            @Mixin GlobalOptions options,
            @Mixin ElasticOptions.OfCluster elastic,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @Option(
                            names = "--load",
                            required = true,
                            paramLabel = "MINUTE:WORK",
                            description = "Total load from the given minute on: requests per second,"
                                    + " connections, or fully busy instances for CPU.")
                    List<String> load,
            @Option(
                            names = "--minutes",
                            paramLabel = "N",
                            defaultValue = "60",
                            description = "Length of the simulation (default: ${DEFAULT-VALUE}).")
                    int minutes) {
        Api.SimulateScalingRequest body = Api.SimulateScalingRequest.of(elastic.body(options))
                .minutes(minutes)
                .load(load.stream().map(ClusterCommands::demand).toList());
        ApiClient client = options.client();
        Api.Simulation played = Api.Simulation.of(client.post(client.cluster(cluster) + ":simulate", body));
        TextTable<Api.Simulation.Change> table = new TextTable<>(
                Api.Simulation.Change::of,
                change -> new TableRow()
                        .text("AT", minute(change.seconds()))
                        .text("INSTANCES", change.sizeJson())
                        .text("WHY", change.why()));
        options.output()
                .list(
                        OutputPrinter.items(played.changesJson()),
                        table,
                        "The size stays at %d.".formatted(played.size()));
    }

    private static Api.SimulateScalingRequest.Load demand(String text) {
        if (!text.matches("[0-9]{1,5}:[0-9]{1,9}(\\.[0-9]{1,6})?")) {
            throw new CliException(
                    ExitCode.USAGE, "--load must look like 10:2.5, not '%s'.".formatted(CellFormatter.quoted(text)));
        }
        int colon = text.indexOf(':');
        return new Api.SimulateScalingRequest.Load()
                .minute(Integer.parseInt(text.substring(0, colon)))
                .work(Double.parseDouble(text.substring(colon + 1)));
    }

    private static String minute(long seconds) {
        return "%d:%02d".formatted(seconds / 60, seconds % 60);
    }

    @Command(name = "link", description = "Links an existing cluster to this one. It keeps running independently.")
    void link(@Mixin GlobalOptions options, @Mixin OperationFollower follow, @Mixin ClusterLinkOptions link) {
        follow.await(options, options.client().post(ApiClient.CLUSTERS, link.body()), clock);
    }

    @Command(
            name = "connect",
            description =
                    "Creates a cluster on a server over SSH and links it. It runs independently of" + " this one.")
    void connect(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin SshTargetOptions target,
            @Option(names = "--name", paramLabel = "NAME", required = true, description = "The new cluster's name.")
                    String name) {
        ApiReply started = target.send(options.client(), ApiClient.CLUSTERS, new Api.CreateClusterRequest().name(name));
        follow.await(options, started, clock);
        // Otherwise the password stays for the console or the API to show.
        if (!follow.result().isEmpty() && !options.output().isMachineReadable()) {
            String path = options.client().cluster(follow.result()) + ":password";
            Api.InitialPassword shown = Api.InitialPassword.of(options.client().post(path, Json.object()));
            options.output().note("Password for 'admin' of the new cluster (shown only once):");
            options.output().value(CellFormatter.text(shown.password()));
        }
    }

    @Command(name = "unlink", description = "Unlinks a cluster. It keeps running and stays listed as archived.")
    void unlink(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @Option(names = "--plan", description = "Show what would happen without changing anything.") boolean plan,
            @Option(names = "--forget", description = "Also remove the archived entry.") boolean forget) {
        String of = options.client().cluster(cluster);
        if (!Api.Cluster.of(options.client().get(of)).hasLink()) {
            throw new CliException(ExitCode.CONFLICT, "Cluster '%s' is not a linked cluster.".formatted(cluster));
        }
        String path = of + "?unlink=true&forget=" + forget;
        if (plan) {
            options.output().plan(options.client().delete(path + "&plan=true"));
            return;
        }

        confirm.ask("Unlink cluster '" + cluster + "' from this one");
        options.client().delete(path);
        options.output()
                .deleted(
                        cluster,
                        "Cluster '%s' is %s here; nothing changed on its nodes."
                                .formatted(cluster, forget ? "forgotten" : "archived"));
    }

    @Command(name = "update", abbreviateSynopsis = true, description = "Updates this cluster or an elastic cluster.")
    void update(
            @Mixin GlobalOptions options,
            @Mixin ElasticOptions.OfCluster elastic,
            @Mixin ExposureOptions exposure,
            @Mixin BrandingOptions branding,
            @Mixin ShopOptions shop,
            @Mixin FailoverOptions failover,
            @Mixin ConfirmOption confirm,
            @Parameters(
                            paramLabel = "CLUSTER",
                            arity = "0..1",
                            description = "The cluster's name or id. Defaults to this cluster.")
                    @Nullable
                    String cluster,
            @Option(names = "--name", paramLabel = "NAME", description = "New name.") @Nullable String name,
            @Option(names = "--profile-title", paramLabel = "TEXT", description = "Profile title shown in users' apps.")
                    @Nullable
                    String profileTitle,
            @Option(names = "--support-url", paramLabel = "URL", description = "Support URL shown to users.") @Nullable
                    String supportUrl,
            @Option(
                            names = "--time-zone",
                            paramLabel = "ZONE",
                            description = "Time zone of users' dates, such as Asia/Tehran.")
                    @Nullable
                    String timeZone,
            @ApiField("guestAllowedNetworks")
                    @Option(
                            names = "--guest-allow-network",
                            paramLabel = "CIDR",
                            split = ",",
                            description = "Private address ranges that every instance can reach; '' for none.")
                    @Nullable
                    List<String> guestNetworks,
            @Option(
                            names = "--operator-addresses",
                            paramLabel = "CIDR",
                            split = ",",
                            description =
                                    "Ranges in which operators may choose floating addresses and networks; '' for none.")
                    @Nullable
                    List<String> operatorAddresses,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        Api.UpdateClusterRequest body = elastic.body(options)
                .name(name)
                .profileTitle(profileTitle)
                .supportUrl(supportUrl)
                .timeZone(timeZone)
                .guestAllowedNetworks(ApiRequests.withoutEmpty(guestNetworks))
                .operatorAddresses(ApiRequests.withoutEmpty(operatorAddresses));
        exposure.addTo(body);
        branding.addTo(body);
        shop.addTo(body);
        failover.addTo(body);
        ElasticClient target = cluster == null
                ? new ElasticClient(options, "cluster", "", ApiRequests.cluster())
                : ElasticClient.ofCluster(options, cluster);
        target.update(body, confirm, plan, clock);
    }
}
