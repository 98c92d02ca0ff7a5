package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey instance} commands that are not derived from the kind. */
@Command(name = "instance")
public final class InstanceCommands {

    private static final String ALL = "instances";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public InstanceCommands(InstantSource clock) {
        this.clock = clock;
    }

    /** The options that control an instance's placement. */
    static final class PlacementOptions {
        @Option(names = "--node", paramLabel = "NODE", description = "Run only on this worker.")
        @Nullable
        String node;

        @Option(names = "--prefer", paramLabel = "NODE", description = "Prefer this worker when it has room.")
        @Nullable
        String prefer;

        @Option(names = "--zone", paramLabel = "ZONE", description = "Run only in this zone.")
        @Nullable
        String zone;

        @Option(
                names = "--apart",
                paramLabel = "WORD",
                description = "Anti-affinity group: its instances never share a worker.")
        @Nullable
        String apart;

        @Option(
                names = "--together",
                paramLabel = "WORD",
                description = "Affinity group: its instances share a worker.")
        @Nullable
        String together;

        ObjectNode body() {
            return ApiRequests.body(
                    "prefer", prefer,
                    "node", node,
                    "zone", zone,
                    "apart", apart,
                    "together", together);
        }
    }

    @Command(name = "create", description = "Creates an instance and schedules it on a worker.")
    void create(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Mixin PlacementOptions placementOptions,
            @Mixin InstanceSettingsOptions settings,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "Image to run. A disk image or an ISO makes it a virtual" + " machine.")
                    String image,
            @Option(names = "--vm", description = "Refuse an image that is not for a virtual machine.") boolean vm,
            @Option(
                            names = "--pool",
                            paramLabel = "POOL",
                            description = "Storage pool of a virtual machine's root disk.")
                    @Nullable
                    String pool,
            @Option(
                            names = "--volume",
                            paramLabel = "VOLUME[:PATH]",
                            description = "Attach a volume; a container mounts it at PATH.")
                    @Nullable
                    List<String> volumes,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command of a container. Defaults to the image's command.")
                    @Nullable
                    List<String> command) {
        ObjectNode body = ApiRequests.body(
                "name",
                name,
                "image",
                image,
                "vm",
                vm ? true : null,
                "pool",
                pool,
                "command",
                command,
                "volumes",
                volumes == null
                        ? null
                        : volumes.stream()
                                .map(new NameArguments(globalOptions, "volumes")::splitPath)
                                .map(parts -> ApiRequests.body(
                                        "volume", parts[0], "path", parts.length > 1 ? parts[1] : null))
                                .toList());
        body.setAll(placementOptions.body());
        body.setAll(settings.body());
        JsonNode made = globalOptions.client().post(ApiRequests.of(ALL), body).json();
        new InstanceWaiter(globalOptions, waitOptions, clock).finish(made);
        if (waitOptions.wait && made.at("/guest/vm").asBoolean(false)) {
            warnOfEmulation(globalOptions, made);
        }
    }

    private static void warnOfEmulation(GlobalOptions options, JsonNode instance) {
        String node = options.client()
                .get(ApiRequests.of(ALL, instance.path("id").asString("")))
                .json()
                .at("/status/node")
                .asString("");
        if (options.client()
                .get(ApiRequests.of("nodes", node))
                .json()
                .at("/machines/accelerator")
                .asString("")
                .equals("tcg")) {
            options.output().note("Its worker has no working KVM, so the guest runs in slow software" + " emulation.");
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes an instance.",
                "What can change while it runs does so at once. The rest waits for its next start."
            })
    void update(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Mixin InstanceSettingsOptions settings,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = "The instance's name or id.") String name,
            @Mixin InstanceUpdateOptions update,
            @Parameters(index = "1..*", paramLabel = "COMMAND", description = "New command of a container.") @Nullable
                    List<String> command) {
        String path = ApiRequests.of(ALL, name);
        if (update.image != null
                && !globalOptions.client().get(path).json().at("/guest/vm").asBoolean(false)) {
            confirm.ask(
                    "Replace the disk of container '%s' at its next start, keeping only its volumes".formatted(name));
        }
        ObjectNode body = update.addTo(ApiRequests.body("command", command).setAll(settings.body()));
        JsonNode changed = globalOptions.client().patch(path, body).json();
        InstanceWaiter waiter = new InstanceWaiter(globalOptions, waitOptions, clock);
        if (update.restart == InstanceUpdateOptions.RestartTime.NOW
                && !InstanceWaiter.afterRestart(waiter.await(changed, _ -> true))
                        .isEmpty()) {
            var _ = globalOptions.client().post(path + ":restart", Json.object());
        }
        waiter.finish(
                changed,
                item -> update.restart == InstanceUpdateOptions.RestartTime.LATER
                        || InstanceWaiter.afterRestart(item).isEmpty());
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

    @Command(name = "start", description = "Starts a stopped instance.")
    void start(
            @Mixin GlobalOptions globalOptions,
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
                .finish(globalOptions
                        .client()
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
