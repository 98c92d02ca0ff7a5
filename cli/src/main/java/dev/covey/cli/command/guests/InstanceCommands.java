package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.ImageFile;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.client.PortForwarder;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.LogOptions;
import dev.covey.cli.command.LogPrinter;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.InstanceProgress;
import dev.covey.cli.output.LogLines;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey instance} commands that are not derived from the kind. */
@Command(name = "instance", subcommands = InstanceConsoleCommand.class)
public final class InstanceCommands {

    private static final String ALL = "instances";
    private static final String PROTECTED_LABEL = "protected";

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
        ApiReply changed =
                globalOptions.client().patch(ApiRequests.of(ALL, name), new Api.UpdateInstanceRequest().name(other));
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
        Api.MigrateInstanceRequest body = new Api.MigrateInstanceRequest()
                .node(node)
                .maxBytesPerSecond(rate == null ? null : ApiRequests.capacity(rate))
                .maxPauseSeconds(
                        pause == null ? null : ApiRequests.parseDuration(pause).toSeconds());
        ApiReply started = globalOptions.client().post(ApiRequests.of(ALL, name) + ":migrate", body);
        follow.awaitResult(globalOptions, started, clock, "Migrated:");
    }

    @Command(name = "clone", description = "Copies an instance with its volumes, also while it runs.")
    void copy(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin CopyTargetOptions target,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String from,
            @Parameters(index = "1", paramLabel = "NAME", description = "Name of the new instance.") String name) {
        ApiReply started = options.client().post(ApiRequests.of(ALL, from) + ":clone", target.body(name));
        follow.awaitResult(options, started, clock, "Created");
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
        Api.ImportInstanceRequest body = new Api.ImportInstanceRequest()
                .target(Api.ImportInstanceRequest.Target.of(target.body(name)))
                .bytes(archive.bytes());
        ApiReply started = options.client().post(ApiRequests.of("instance-imports"), body);
        archive.send(
                options.client(),
                ApiRequests.of("instance-imports", Api.Operation.of(started).id()) + "/content");
        follow.awaitResult(options, started, clock, "Created");
    }

    @Command(name = "start", description = "Starts a stopped instance.")
    void start(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        String path = ApiRequests.of(ALL, name);
        if (InstanceProgress.hasExited(Api.Instance.of(globalOptions.client().get(path)))) {
            // Only a stop makes its worker forget that it has exited.
            new InstanceWaiter(globalOptions, waitOptions, clock)
                    .await(
                            globalOptions.client().patch(path, new Api.UpdateInstanceRequest().running(false)),
                            _ -> true);
        }
        new InstanceWaiter(globalOptions, waitOptions, clock)
                .finish(confirm.client(globalOptions).patch(path, new Api.UpdateInstanceRequest().running(true)));
    }

    @Command(name = "stop", description = "Shuts an instance down and keeps its disk.")
    void stop(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        new InstanceWaiter(globalOptions, waitOptions, clock)
                .finish(globalOptions
                        .client()
                        .patch(ApiRequests.of(ALL, name), new Api.UpdateInstanceRequest().running(false)));
    }

    @Command(name = "protect", description = "Protects an instance from scale-in.")
    void protect(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Option(names = "--off", description = "Remove the protection.") boolean off) {
        Api.UpdateInstanceRequest body = new Api.UpdateInstanceRequest();
        body.editLabels().put(PROTECTED_LABEL, off ? null : "true");
        ApiReply changed = globalOptions.client().patch(ApiRequests.of(ALL, name), body);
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
                        new Api.Instance().name(name),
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
        ApiReply reply = confirm.client(globalOptions).post(ApiRequests.of(ALL, name) + ":failover", Json.object());
        globalOptions
                .output()
                .done(reply, "Instance '%s' may start from its replicas. See 'covey instance list'.".formatted(name));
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
                    String from,
            @Mixin ConfirmOption confirm) {
        ApiReply reply = confirm.client(globalOptions)
                .post(ApiRequests.of(ALL, name) + ":recover", new Api.RecoverInstanceRequest().from(from));
        globalOptions
                .output()
                .done(reply, "Instance '%s' will continue on '%s'. See 'covey instance list'.".formatted(name, from));
    }

    @Command(name = "snapshot", description = "Creates an image from an instance's disk.")
    void snapshot(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1", paramLabel = "IMAGE", description = "Name of the new image.") String image) {
        var body = new Api.CreateSnapshotRequest().name(image);
        ApiReply started = globalOptions.client().post(ApiRequests.of(ALL, name) + "/snapshots", body);
        follow.await(globalOptions, started, clock);
    }

    @Command(name = "failures", description = "Lists instances that failed within a day.")
    void failures(@Mixin GlobalOptions globalOptions) {
        TextTable<Api.InstanceFailureList.Item> table = new TextTable<>(
                Api.InstanceFailureList.Item::of,
                failure -> new TableRow()
                        .text("NAME", failure.name())
                        .text("FAILED", failure.at())
                        .text("WORKER", failure.nodeName())
                        .text("IMAGE", failure.imageName())
                        .text("REASON", failure.reason()));
        ApiReply failures = globalOptions.client().get(ApiRequests.of("instance-failures"));
        globalOptions.output().list(failures, table, "No instance failed within a day.");
    }

    @Command(name = "logs", description = "Prints an instance's logs.")
    int logs(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Mixin LogOptions options,
            @Option(
                            names = "--failed",
                            description = "The log of its last failure, even if it now runs on another worker.")
                    boolean failed) {
        String path = ApiRequests.of(ALL, name);
        if (failed && !options.wantsOnlyTail()) {
            throw new CliException(
                    ExitCode.USAGE, "--failed takes only --lines. A search covers all workers without it.");
        }
        if (options.wantsOnlyTail()) {
            String query = "/log?lines=%d&follow=%b&failed=%b"
                    .formatted(Objects.requireNonNullElse(options.lines, 100), options.follow, failed);
            try (LogLines out = new LogLines(line -> globalOptions.output().value(LogLines.printable(line)));
                    LogLines errors =
                            new LogLines(line -> globalOptions.output().note(LogLines.printable(line)))) {
                return new InstanceOutputPrinter(out, errors)
                        .copy(globalOptions.client().events(path + query), _ -> {});
            } catch (CliException e) {
                if (e.exit() != ExitCode.NOT_FOUND) {
                    throw e;
                }
                options.follow = false; // it is deleted, but a worker may have kept its log
            }
        }
        return new LogPrinter(globalOptions, options, false).print(path, Map.of());
    }

    @Command(name = "exec", description = "Runs a command in an instance.")
    int exec(
            @Mixin GlobalOptions globalOptions,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1..*", paramLabel = "COMMAND", description = "Command to run. Defaults to /bin/sh.")
                    @Nullable
                    List<String> command) {
        return new ExecSession(globalOptions.client(), ApiRequests.of(ALL, name)).run(command);
    }

    @Command(name = "forward", description = "Forwards a port of this machine to a container.")
    void forward(
            @Mixin GlobalOptions globalOptions,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Parameters(index = "1", paramLabel = "[LOCAL:]PORT", description = PortForwarder.PORTS) String ports) {
        String path = ApiRequests.of(
                ALL,
                Api.Instance.of(globalOptions.client().get(ApiRequests.of(ALL, name)))
                        .id());
        new PortForwarder(globalOptions.client(), _ -> path, globalOptions.output()).run(ports);
    }

    @Command(name = "explain", description = "Explains the scheduler's decision for an instance.")
    void explain(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.") String name) {
        Api.Instance instance = Api.Instance.of(globalOptions.client().get(ApiRequests.of(ALL, name)));
        String worker = CellFormatter.text(instance.status().nodeName());
        String why = CellFormatter.text(instance.status().why());
        String text = worker.isEmpty()
                ? why
                : "The instance is on '%s'%s %s"
                        .formatted(worker, stays(instance), why)
                        .strip();
        globalOptions.output().done(instance, text);
    }

    private static String stays(Api.Instance instance) {
        String before = CellFormatter.text(instance.status().beforeName());
        return (before.isEmpty() ? "" : ", and was on '%s' before".formatted(before))
                + (instance.classValue().equals("keep")
                        ? ". It stays where its disk is, unless it is migrated."
                        : ". It moves if its worker is lost and another has its data.");
    }
}
