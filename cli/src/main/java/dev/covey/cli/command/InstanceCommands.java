package dev.covey.cli.command;

import dev.covey.cli.client.ApiReply;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey instance} commands that are not derived from the kind. */
@Command(name = "instance", subcommands = InstanceConsoleCommand.class)
public final class InstanceCommands {

    private static final String ALL = "instances";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public InstanceCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "rename", description = "Renames an instance.")
    void rename(
            @Mixin GlobalOptions globalOptions,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1", paramLabel = "NAME", description = "Its new name.") String other) {
        JsonNode changed = globalOptions
                .client()
                .patch(ApiRequests.of(ALL, name), ApiRequests.body("name", other))
                .json();
        globalOptions
                .output()
                .done(
                        changed,
                        "Instance '%s' is now '%s'. Its host name changes at its next start.".formatted(name, other));
    }

    @Command(
            name = "migrate",
            description = {
                "Moves an instance and its volumes to another worker.",
                "A virtual machine keeps running. A container stops while its last changes are" + " copied."
            })
    void migrate(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NODE",
                            description = "The target. Defaults to the scheduler's choice.")
                    @Nullable
                    String node,
            @ApiField("maxBytesPerSecond")
                    @Option(
                            names = "--max-rate",
                            paramLabel = "SIZE",
                            description = "Bytes per second for each disk and for the memory, such as" + " 50M.")
                    @Nullable
                    String rate,
            @Option(
                            names = "--max-pause",
                            paramLabel = "DURATION",
                            description = "Give up instead of stopping a container for longer than this.")
                    @Nullable
                    String pause) {
        ObjectNode body = ApiRequests.body(
                "node",
                node,
                "maxBytesPerSecond",
                rate == null ? null : ApiRequests.capacity(rate),
                "maxPauseSeconds",
                pause == null ? null : ApiRequests.parseDuration(pause).toSeconds());
        follow.awaitResult(
                globalOptions,
                globalOptions
                        .client()
                        .post(ApiRequests.of(ALL, name) + ":migrate", body)
                        .json(),
                clock,
                "Migrated:");
    }

    @Command(name = "clone", description = "Copies an instance with its volumes, also while it runs.")
    void copy(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin CopyTargetOptions target,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String from,
            @Parameters(index = "1", paramLabel = "NAME", description = "Name of the new instance.") String name) {
        ApiReply started = options.client().post(ApiRequests.of(ALL, from) + ":clone", target.body(name));
        follow.awaitResult(options, started.json(), clock, "Created");
    }

    @Command(
            name = "export",
            description = {
                "Saves an instance with its volumes as a .tar.gz file.",
                "The file is not encrypted, and contains the instance's environment."
            })
    void export(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1", paramLabel = "FILE", description = "File to create, or - for standard output.")
                    Path file) {
        FileDownload.save(
                options, file, () -> options.client().events(ApiRequests.of(ALL, name) + ":export", Map.of()));
    }

    @Command(name = "import", description = "Creates an instance from an exported file.")
    void load(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin CopyTargetOptions target,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new instance.") String name,
            @Parameters(index = "1", paramLabel = "FILE", description = "File that 'covey instance export' wrote.")
                    Path file) {
        ImageFile archive = new ImageFile(file);
        ObjectNode body = ApiRequests.body("target", target.body(name), "bytes", archive.bytes());
        JsonNode started =
                options.client().post(ApiRequests.of("instance-imports"), body).json();
        archive.send(
                options.client(),
                ApiRequests.of("instance-imports", started.path("id").asString("")) + "/content");
        follow.awaitResult(options, started, clock, "Created");
    }

    @Command(name = "start", description = "Starts a stopped instance.")
    void start(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        String path = ApiRequests.of(ALL, name);
        if (InstanceWaiter.hasExited(globalOptions.client().get(path).json())) {
            // Only a stop makes its worker forget that it has exited.
            new InstanceWaiter(globalOptions, waitOptions, clock)
                    .await(
                            globalOptions
                                    .client()
                                    .patch(path, ApiRequests.body("running", false))
                                    .json(),
                            _ -> true);
        }
        new InstanceWaiter(globalOptions, waitOptions, clock)
                .finish(confirm.client(globalOptions)
                        .patch(path, ApiRequests.body("running", true))
                        .json());
    }

    @Command(name = "stop", description = "Shuts an instance down and keeps its disk.")
    void stop(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        new InstanceWaiter(globalOptions, waitOptions, clock)
                .finish(globalOptions
                        .client()
                        .patch(ApiRequests.of(ALL, name), ApiRequests.body("running", false))
                        .json());
    }

    @Command(name = "protect", description = "Protects an instance from scale-in.")
    void protect(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Option(names = "--off", description = "Remove the protection.") boolean off) {
        ObjectNode labels = Json.object();
        if (off) {
            labels.putNull("protected");
        } else {
            labels.put("protected", "true");
        }
        JsonNode changed = globalOptions
                .client()
                .patch(ApiRequests.of(ALL, name), ApiRequests.body("labels", labels))
                .json();
        globalOptions
                .output()
                .done(
                        changed,
                        "Instance '%s' %s."
                                .formatted(name, off ? "is no longer protected" : "is protected from scale-in"));
    }

    @Command(name = "restart", description = "Restarts an instance, without waiting for it.")
    void restart(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        var _ = globalOptions.client().post(ApiRequests.of(ALL, name) + ":restart", Json.object());
        globalOptions
                .output()
                .done(
                        ApiRequests.body("name", name),
                        "Instance '" + name + "' is restarting. See 'covey instance list'.");
    }

    @Command(
            name = "failover",
            description = {
                "Starts a singleton from replicas that are older than their limit.",
                "The newer writes stay on the lost worker, in volumes of their own."
            })
    void failover(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        globalOptions
                .output()
                .done(
                        confirm.client(globalOptions)
                                .post(ApiRequests.of(ALL, name) + ":failover", Json.object())
                                .json(),
                        "Instance '%s' may start from its replicas. See 'covey instance list'.".formatted(name));
    }

    @Command(
            name = "recover",
            description = {
                "Chooses a blocked instance's worker after a restore of the cluster.",
                "An outdated copy of its disk on its old worker is deleted."
            })
    void recover(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "NODE",
                            description = "The worker that has its disk, or its own worker for a new disk.")
                    String from) {
        globalOptions
                .output()
                .done(
                        globalOptions
                                .client()
                                .post(ApiRequests.of(ALL, name) + ":recover", ApiRequests.body("from", from))
                                .json(),
                        "Instance '%s' will continue on '%s'. See 'covey instance list'.".formatted(name, from));
    }

    @Command(name = "snapshot", description = "Creates an image from an instance's disk.")
    void snapshot(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1", paramLabel = "IMAGE", description = "Name of the new image.") String image) {
        var body = ApiRequests.body("name", image);
        JsonNode started = globalOptions
                .client()
                .post(ApiRequests.of(ALL, name) + "/snapshots", body)
                .json();
        follow.await(globalOptions, started, clock);
    }

    @Command(name = "failures", description = "Lists instances that failed within a day.")
    void failures(@Mixin GlobalOptions globalOptions) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("FAILED", "/at"),
                TableColumn.at("WORKER", "/nodeName"),
                TableColumn.at("IMAGE", "/imageName"),
                TableColumn.at("REASON", "/reason"));
        JsonNode failures =
                globalOptions.client().get(ApiRequests.of("instance-failures")).json();
        globalOptions.output().list(failures, table, "No instance failed within a day.");
    }

    @Command(name = "logs", description = "Prints an instance's logs.")
    int logs(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Mixin LogOptions options) {
        String path = ApiRequests.of(ALL, name) + "/log" + options.query();
        return new InstanceOutputPrinter(System.out, System.err)
                .copy(globalOptions.client().events(path), id -> {});
    }

    @Command(name = "exec", description = "Runs a command in an instance.")
    int exec(
            @Mixin GlobalOptions globalOptions,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1..*", paramLabel = "COMMAND", description = "Command to run. Defaults to /bin/sh.")
                    @Nullable
                    List<String> command) {
        List<String> run = command == null ? List.of("/bin/sh") : command;
        return new ExecSession(globalOptions.client(), ApiRequests.of(ALL, name) + "/commands").run(run);
    }

    @Command(name = "explain", description = "Explains the scheduler's decision for an instance.")
    void explain(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        JsonNode instance =
                globalOptions.client().get(ApiRequests.of(ALL, name)).json();
        String worker = CellFormatter.text(instance.at("/status/nodeName"));
        String why = CellFormatter.text(instance.at("/status/why"));
        String text = worker.isEmpty()
                ? why
                : "The instance is on '%s'%s %s"
                        .formatted(worker, stays(instance), why)
                        .strip();
        globalOptions.output().done(instance, text);
    }

    private static String stays(JsonNode instance) {
        String before = CellFormatter.text(instance.at("/status/beforeName"));
        return (before.isEmpty() ? "" : ", and was on '%s' before".formatted(before))
                + (instance.path("class").asString("").equals("keep")
                        ? ". It stays where its disk is, unless it is migrated."
                        : ". It moves if its worker is lost and another has its data.");
    }
}
