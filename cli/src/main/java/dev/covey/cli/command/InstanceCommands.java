package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.InstanceClass;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey instance} commands. */
@Command(name = "instance", description = "Manages instances (containers on workers).")
public final class InstanceCommands {

    private static final String ALL = "instances";
    private static final String STATE = "/status/state";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public InstanceCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists instances.")
    void list(@Mixin GlobalOptions globalOptions) {
        TextTable table =
                new TextTable(
                        TableColumn.at("NAME", "/name"),
                        TableColumn.at("STATE", STATE),
                        TableColumn.at("WORKER", "/status/nodeName"),
                        TableColumn.at("IMAGE", "/imageName"),
                        TableColumn.at("FLAVOR", "/flavorName"),
                        new TableColumn("PORTS", InstanceCommands::ports),
                        TableColumn.at("WHY", "/status/why"));
        globalOptions
                .output()
                .list(
                        globalOptions.client().list(ApiRequests.of(ALL)),
                        table,
                        "There are no instances.");
    }

    private static String ports(JsonNode instance) {
        return String.join(
                ",",
                instance.path("ports")
                        .valueStream()
                        .map(p -> p.path("outside").asInt(0) + ":" + p.path("inside").asInt(0))
                        .toList());
    }

    @Command(name = "show", description = "Shows one instance.")
    void show(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        globalOptions.output().show(globalOptions.client().get(ApiRequests.of(ALL, name)).json());
    }

    /** The options that control an instance's placement and failover. */
    static final class PlacementOptions {
        @Option(names = "--node", paramLabel = "NODE", description = "Run only on this worker.")
        @Nullable String node;

        @Option(
                names = "--prefer",
                paramLabel = "NODE",
                description = "Prefer this worker when it has room.")
        @Nullable String prefer;

        @Option(names = "--zone", paramLabel = "ZONE", description = "Run only in this zone.")
        @Nullable String zone;

        @Option(
                names = "--apart",
                paramLabel = "WORD",
                description = "Anti-affinity group: its instances never share a worker.")
        @Nullable String apart;

        @Option(
                names = "--together",
                paramLabel = "WORD",
                description = "Affinity group: its instances share a worker.")
        @Nullable String together;

        @Option(
                names = "--class",
                paramLabel = "CLASS",
                description = {
                    "What happens when the worker is lost. keep (default): the instance waits for"
                        + " it, with its disk. replica: a replacement starts elsewhere. singleton:"
                        + " a replacement starts once the old one is certain to have stopped."
                })
        @Nullable InstanceClass instanceClass;

        ObjectNode body() {
            return ApiRequests.body(
                    "prefer", prefer,
                    "node", node,
                    "zone", zone,
                    "apart", apart,
                    "together", together,
                    "class", instanceClass);
        }
    }

    @Command(name = "create", description = "Creates an instance and schedules it on a worker.")
    void create(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Mixin PlacementOptions placementOptions,
            @Mixin LaunchOptions given,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new resource.")
                    String name,
            @Option(
                            names = "--image",
                            required = true,
                            paramLabel = "IMAGE",
                            description = "Image to run.")
                    String image,
            @Option(
                            names = "--flavor",
                            required = true,
                            paramLabel = "FLAVOR",
                            description = "Flavor (CPU, memory, disk) of the instance.")
                    String flavor,
            @Option(
                            names = "--port",
                            paramLabel = "OUT:IN",
                            description =
                                    "Publish the instance's port IN as port OUT on the worker.")
                    @Nullable List<String> ports,
            @Option(
                            names = "--env",
                            paramLabel = "NAME=VALUE",
                            description = "Environment variable.")
                    @Nullable Map<String, String> environment,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command to run. Defaults to the image's command.")
                    @Nullable List<String> command) {
        ObjectNode body =
                ApiRequests.body(
                        "name", name,
                        "image", image,
                        "flavor", flavor,
                        "command", command,
                        "environment", environment);
        body.setAll(placementOptions.body());
        body.setAll(given.body());
        ArrayNode list = body.putArray("ports");
        (ports == null ? List.<String>of() : ports).forEach(port -> list.add(port(port)));
        JsonNode made = globalOptions.client().post(ApiRequests.of(ALL), body).json();
        end(globalOptions, waitOptions, made, "Running");
    }

    private static ObjectNode port(String text) {
        if (!text.matches("[0-9]{1,5}:[0-9]{1,5}")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Expected --port to be like 8080:80, but found '%s'."
                            .formatted(CellFormatter.quoted(text)));
        }
        int colon = text.indexOf(':');
        return Json.object()
                .put("outside", Integer.parseInt(text.substring(0, colon)))
                .put("inside", Integer.parseInt(text.substring(colon + 1)));
    }

    @Command(name = "start", description = "Starts a stopped instance.")
    void start(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        run(globalOptions, waitOptions, name, true);
    }

    @Command(name = "stop", description = "Stops an instance and keeps its disk.")
    void stop(
            @Mixin GlobalOptions globalOptions,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        run(globalOptions, waitOptions, name, false);
    }

    @Command(name = "protect", description = "Protects an instance from scale-in.")
    void protect(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name,
            @Option(names = "--off", description = "Remove the protection.") boolean off) {
        ObjectNode labels = Json.object();
        if (off) {
            labels.putNull("protected");
        } else {
            labels.put("protected", "true");
        }
        JsonNode changed =
                globalOptions
                        .client()
                        .patch(ApiRequests.of(ALL, name), ApiRequests.body("labels", labels))
                        .json();
        globalOptions
                .output()
                .done(
                        changed,
                        "Instance '%s' %s."
                                .formatted(
                                        name,
                                        off
                                                ? "is no longer protected"
                                                : "is protected from scale-in"));
    }

    @Command(name = "restart", description = "Restarts an instance.")
    void restart(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        var _ = globalOptions.client().post(ApiRequests.of(ALL, name) + ":restart", Json.object());
        globalOptions
                .output()
                .done(ApiRequests.body("name", name), "Instance '" + name + "' is restarted.");
    }

    @Command(name = "snapshot", description = "Creates an image from an instance's disk.")
    void snapshot(
            @Mixin GlobalOptions globalOptions,
            @Mixin OperationFollower follow,
            @Parameters(
                            index = "0",
                            paramLabel = "INSTANCE",
                            description = "The instance's name or id.")
                    String name,
            @Parameters(index = "1", paramLabel = "IMAGE", description = "Name of the new image.")
                    String image) {
        var body = ApiRequests.body("name", image);
        JsonNode started =
                globalOptions.client().post(ApiRequests.of(ALL, name) + "/snapshots", body).json();
        follow.await(globalOptions, started, clock);
    }

    @Command(name = "failures", description = "Lists instances that failed within a day.")
    void failures(@Mixin GlobalOptions globalOptions) {
        TextTable table =
                new TextTable(
                        TableColumn.at("NAME", "/name"),
                        TableColumn.at("FAILED", "/at"),
                        TableColumn.at("WORKER", "/nodeName"),
                        TableColumn.at("IMAGE", "/imageName"),
                        TableColumn.at("REASON", "/reason"));
        JsonNode failures = globalOptions.client().get(ApiRequests.of("instance-failures")).json();
        globalOptions.output().list(failures, table, "No instance failed within a day.");
    }

    @Command(name = "logs", description = "Prints an instance's logs.")
    int logs(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name,
            @Mixin LogOptions options) {
        String path = ApiRequests.of(ALL, name) + "/log" + options.query();
        return new InstanceOutputPrinter(System.out, System.err)
                .copy(globalOptions.client().events(path), id -> {});
    }

    @Command(name = "exec", description = "Runs a command in an instance.")
    int exec(
            @Mixin GlobalOptions globalOptions,
            @Parameters(
                            index = "0",
                            paramLabel = "INSTANCE",
                            description = "The instance's name or id.")
                    String name,
            @Parameters(
                            index = "1..*",
                            paramLabel = "COMMAND",
                            description = "Command to run. Defaults to /bin/sh.")
                    @Nullable List<String> command) {
        List<String> run = command == null ? List.of("/bin/sh") : command;
        return new ExecSession(globalOptions.client(), ApiRequests.of(ALL, name) + "/commands")
                .run(run);
    }

    private void run(
            GlobalOptions globalOptions, WaitOptions waitOptions, String name, boolean running) {
        var body = ApiRequests.body("running", running);
        JsonNode changed = globalOptions.client().patch(ApiRequests.of(ALL, name), body).json();
        end(globalOptions, waitOptions, changed, running ? "Running" : "Stopped");
    }

    /** Waits until the instance reaches the desired state or fails, then prints the result. */
    private void end(
            GlobalOptions globalOptions,
            WaitOptions waitOptions,
            JsonNode instance,
            String wanted) {
        String id = CellFormatter.text(instance.path("id"));
        String name = CellFormatter.text(instance.path("name"));
        JsonNode now = instance;
        if (waitOptions.wait) {
            now =
                    waitOptions.awaitFirst(
                            globalOptions,
                            clock,
                            ALL,
                            item -> item.path("id").asString("").equals(id) && isOver(item, wanted),
                            "Timed out waiting for instance '%s' to be %s. See 'covey instance list'."
                                    .formatted(name, wanted.toLowerCase(java.util.Locale.ROOT)));
        }
        String state = now.at(STATE).asString("");
        if (waitOptions.wait && !state.equals(wanted)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Instance '%s' is %s. %s"
                            .formatted(
                                    name,
                                    state.toLowerCase(java.util.Locale.ROOT),
                                    CellFormatter.text(now.at("/status/why"))));
        }
        String where = CellFormatter.text(now.at("/status/nodeName"));
        globalOptions
                .output()
                .done(
                        now,
                        waitOptions.wait
                                ? "Instance '%s' is %s on '%s'."
                                        .formatted(
                                                name,
                                                state.toLowerCase(java.util.Locale.ROOT),
                                                where)
                                : "The request for instance '%s' is accepted.".formatted(name));
    }

    /**
     * Returns whether to stop waiting: the instance is in the desired state, failed or
     * unschedulable.
     */
    private static boolean isOver(JsonNode instance, String wanted) {
        String state = instance.at(STATE).asString("");
        boolean nowhere =
                instance.at("/status/node").asString("").isEmpty()
                        && !instance.at("/status/why").asString("").isEmpty();
        return state.equals(wanted) || state.equals("Failed") || nowhere;
    }

    @Command(name = "explain", description = "Explains the scheduler's decision for an instance.")
    void explain(
            @Mixin GlobalOptions globalOptions,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        JsonNode instance = globalOptions.client().get(ApiRequests.of(ALL, name)).json();
        String worker = CellFormatter.text(instance.at("/status/nodeName"));
        String why = CellFormatter.text(instance.at("/status/why"));
        String text =
                worker.isEmpty()
                        ? why
                        : "The instance is on '%s', which had the most free capacity when it was scheduled%s %s"
                                .formatted(worker, stays(instance), why)
                                .strip();
        globalOptions.output().done(instance, text);
    }

    private static String stays(JsonNode instance) {
        String before = CellFormatter.text(instance.at("/status/beforeName"));
        if (instance.path("class").asString("").equals("keep")) {
            return ". It stays where its disk is.";
        }
        return before.isEmpty()
                ? ". It moves if that worker is lost."
                : ", after '%s' was lost.".formatted(before);
    }

    @Command(name = "delete", description = "Deletes an instance and its disk.")
    void delete(
            @Mixin GlobalOptions globalOptions,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String name) {
        confirm.ask("Delete instance '" + name + "' and its disk");
        globalOptions.client().delete(ApiRequests.of(ALL, name));
        globalOptions.output().deleted(name, "Instance '" + name + "' deleted.");
    }
}
