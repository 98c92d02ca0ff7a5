package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey volume} commands that are not derived from the kind. */
@Command(name = "volume")
public final class VolumeCommands {

    private static final String ALL = "volumes";
    private static final String VOLUME = "The volume's name or id.";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts and ages. */
    public VolumeCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists volumes.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("STATE", "/status/state"),
                new TableColumn("SIZE", volume -> CellFormatter.capacity(volume.path("bytes"))),
                TableColumn.at("WORKER", "/status/nodeName"),
                TableColumn.at("POOL", "/pool"),
                TableColumn.at("INSTANCE", "/instanceName"),
                new TableColumn("REPLICA", this::replica),
                TableColumn.at("WHY", "/status/why"));
        selection.print(options, ALL, table);
    }

    private String replica(JsonNode volume) {
        String node = CellFormatter.text(volume.at("/replication/nodeName"));
        String dataFrom = volume.at("/replication/dataFrom").asString("");
        if (node.isEmpty()) {
            return "";
        }
        return node
                + ", "
                + (dataFrom.isEmpty()
                        ? "no data yet"
                        : CellFormatter.brief(Duration.between(Instant.parse(dataFrom), clock.instant())) + " old");
    }

    @Command(name = "create", description = "Creates a volume.")
    void create(
            @Mixin GlobalOptions options,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @ApiField("bytes")
                    @Option(
                            names = "--size",
                            required = true,
                            paramLabel = "SIZE",
                            description = "Size, such as 20G. A container needs at least 300M.")
                    String size,
            @ApiField("node")
                    @Option(
                            names = "--on",
                            paramLabel = "NODE",
                            description = "Its worker. Defaults to that of the first instance that uses" + " it.")
                    @Nullable
                    String node,
            @Option(
                            names = "--pool",
                            paramLabel = "POOL",
                            description = "Storage pool. Defaults to the worker's data directory.")
                    @Nullable
                    String pool,
            @Option(names = "--image", paramLabel = "IMAGE", description = "Fill it from this qcow2 or raw image.")
                    @Nullable
                    String image) {
        JsonNode made = options.client()
                .post(
                        ApiRequests.of(ALL),
                        ApiRequests.body(
                                "name",
                                name,
                                "bytes",
                                ApiRequests.capacity(size),
                                "node",
                                node,
                                "pool",
                                pool,
                                "image",
                                image))
                .json();
        options.output().done(applied(options, waitOptions, made), "Volume '%s' created.".formatted(name));
    }

    /** Waits until the volume's worker, if it has one, has applied a change; throws if that fails. */
    private JsonNode applied(GlobalOptions options, WaitOptions waitOptions, JsonNode changed) {
        if (!waitOptions.wait || changed.at("/status/node").asString("").isEmpty()) {
            return changed;
        }
        JsonNode now = waitOptions.awaitFirst(
                options,
                clock,
                ALL,
                item -> item.path("id").equals(changed.path("id"))
                        && (state(item).equals("Unreachable")
                                || (!state(item).equals("Pending")
                                        && item.at("/status/generation").asLong(0)
                                                >= changed.path("generation").asLong(0))),
                "Timed out waiting for the volume. See 'covey volume list'.");
        if (!state(now).equals("Ready")) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Volume '%s' is not ready. %s%s"
                            .formatted(
                                    CellFormatter.text(now.path("name")),
                                    CellFormatter.text(now.at("/status/why")),
                                    state(now).equals("Unreachable") ? InstanceWaiter.SAVED : ""));
        }
        return now;
    }

    private static String state(JsonNode volume) {
        return volume.at("/status/state").asString("");
    }

    @Command(name = "update", description = "Grows a volume or changes its replication.")
    void update(
            @Mixin GlobalOptions options,
            @Mixin WaitOptions waitOptions,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name,
            @ApiField("bytes")
                    @Option(names = "--size", paramLabel = "SIZE", description = "Larger size; it grows while in use.")
                    @Nullable
                    String size,
            @Option(
                            names = "--replicate-to",
                            paramLabel = "NODE",
                            description = "Keep a replica on this worker; '' to delete the replica.")
                    @Nullable
                    String node,
            @ApiField("replicateEveryMinutes")
                    @Option(
                            names = "--every",
                            paramLabel = "DURATION",
                            description = "Time between replications, from 1m. Defaults to 15m.")
                    @Nullable
                    String every) {
        ObjectNode body = ApiRequests.body(
                "bytes",
                size == null ? null : ApiRequests.capacity(size),
                "replicateTo",
                node,
                "replicateEveryMinutes",
                every == null ? null : minutes(every));
        options.output()
                .done(
                        applied(
                                options,
                                waitOptions,
                                options.client()
                                        .patch(ApiRequests.of(ALL, name), body)
                                        .json()),
                        "Volume '%s' updated.".formatted(name));
    }

    private static long minutes(String every) {
        Duration interval = ApiRequests.parseDuration(every);
        if (interval.toMinutes() == 0) {
            throw new CliException(ExitCode.USAGE, "--every must be at least 1m.");
        }
        return interval.toMinutes();
    }

    @Command(
            name = "attach",
            description = {
                "Attaches a volume to an instance.",
                "A virtual machine gets it at once, a container at its next start."
            })
    void attach(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String instance,
            @Option(names = "--path", paramLabel = "DIRECTORY", description = "Where a container mounts it.") @Nullable
                    String path) {
        JsonNode changed = options.client()
                .post(ApiRequests.of(ALL, name) + ":attach", ApiRequests.body("instance", instance, "path", path))
                .json();
        options.output()
                .done(
                        changed,
                        "Volume '%s' is attached to '%s'.%s"
                                .formatted(
                                        name,
                                        instance,
                                        path == null ? "" : " The container mounts it at its next start."));
    }

    @Command(
            name = "detach",
            description = {
                "Detaches a volume from its instance.",
                "A virtual machine loses it at once, so unmount it there first. A container must be" + " stopped."
            })
    void detach(@Mixin GlobalOptions options, @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        options.output()
                .done(
                        options.client()
                                .post(ApiRequests.of(ALL, name) + ":detach", Json.object())
                                .json(),
                        "Volume '%s' is detached.".formatted(name));
    }

    @Command(name = "replicate", description = "Updates a volume's replica now.")
    void replicate(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        follow.awaitResult(
                options,
                options.client()
                        .post(ApiRequests.of(ALL, name) + ":replicate", Json.object())
                        .json(),
                clock,
                "Replicated");
    }

    @Command(name = "snapshot", description = "Takes a snapshot of a volume, even while it is in use.")
    void snapshot(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "NAME", description = "Name of the snapshot.") String snapshot) {
        follow.awaitResult(
                options,
                options.client()
                        .post(ApiRequests.of(ALL, name) + "/snapshots", ApiRequests.body("name", snapshot))
                        .json(),
                clock,
                "Took");
    }

    @Command(name = "snapshots", description = "Lists a volume's snapshots.")
    void snapshots(@Mixin GlobalOptions options, @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.time("TAKEN", "/at"),
                new TableColumn("SIZE", snapshot -> CellFormatter.capacity(snapshot.path("bytes"))));
        options.output()
                .list(
                        Json.object()
                                .set(
                                        "items",
                                        options.client()
                                                .get(ApiRequests.of(ALL, name))
                                                .json()
                                                .path("snapshots")),
                        table,
                        "The volume has no snapshots.");
    }

    @Command(name = "rollback", description = "Returns a volume to a snapshot's data. Its instance must be stopped.")
    void rollback(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "The snapshot's name.") String snapshot) {
        confirm.ask("Discard all that was written to volume '%s' since snapshot '%s'".formatted(name, snapshot));
        follow.awaitResult(
                options,
                options.client()
                        .post(snapshotPath(name, snapshot) + ":rollback", Json.object())
                        .json(),
                clock,
                "Rolled back to");
    }

    @Command(name = "delete-snapshot", description = "Deletes a snapshot of a volume.")
    void deleteSnapshot(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "The snapshot's name.") String snapshot) {
        confirm.ask("Delete snapshot '%s' of volume '%s'".formatted(snapshot, name));
        follow.awaitResult(
                options, options.client().delete(snapshotPath(name, snapshot)).json(), clock, "Deleted");
    }

    private static String snapshotPath(String volume, String snapshot) {
        return ApiRequests.of(ALL, volume) + "/snapshots/" + ApiClient.encodeSegment(snapshot);
    }

    @Command(name = "delete", description = "Deletes a detached volume. Asks first if it holds data.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        JsonNode volume = options.client().get(ApiRequests.of(ALL, name)).json();
        // An attached volume is refused anyway, so there is nothing to ask.
        boolean force = volume.path("holdsData").asBoolean(false)
                && volume.path("instance").asString("").isEmpty();
        if (force) {
            confirm.ask("Delete volume '%s' with its data and its %s"
                    .formatted(name, PluralForms.count(volume.path("snapshots").size(), "snapshot")));
        }
        options.client().delete(ApiRequests.of(ALL, name) + ApiRequests.query("force", force ? "true" : null));
        options.output().deleted(name, "Volume '%s' deleted.".formatted(name));
    }
}
