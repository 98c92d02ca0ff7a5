package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey snapshot} commands. */
@Command(name = "snapshot", description = "Manages snapshots of all the volumes of an instance.")
public final class SnapshotCommands {
    private static final String INSTANCE = "The instance's name or id.";
    private static final String SNAPSHOT = "The snapshot's name.";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public SnapshotCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists the snapshots of an instance's volumes.")
    void list(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "INSTANCE", description = INSTANCE) String instance) {
        TextTable<Api.GuestSnapshot> table = new TextTable<>(
                Api.GuestSnapshot::of,
                snapshot -> new TableRow()
                        .text("NAME", snapshot.name())
                        .time("TAKEN", snapshot.at())
                        .text("VOLUMES", CellFormatter.text(snapshot.volumes())));
        Api.Instance found = Api.Instance.of(options.client().get(ApiRequests.of("instances", instance)));
        options.output()
                .list(OutputPrinter.items(found.guest().snapshotsJson()), table, "The instance has no snapshots.");
    }

    @Command(
            name = "create",
            description = {
                "Takes a snapshot of an instance's volumes at one moment.",
                "It includes the volumes of containers that share one with it. The instance keeps running."
            })
    void create(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = INSTANCE) String instance,
            @Parameters(index = "1", paramLabel = "NAME", description = "Name of the snapshot.") String name) {
        follow.awaitResult(
                options,
                options.client().post(all(instance), new Api.VolumeSnapshotRequest().name(name)),
                clock,
                "Took");
    }

    @Command(name = "rollback", description = "Returns all volumes of a stopped instance to a snapshot.")
    void rollback(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = INSTANCE) String instance,
            @Parameters(index = "1", paramLabel = "SNAPSHOT", description = SNAPSHOT) String name) {
        ApiReply started = confirm.client(options).post(one(instance, name) + ":rollback", Json.object());
        follow.awaitResult(options, started, clock, "Rolled back to");
        if (follow.waitOptions.wait) {
            options.output().note("The data from before is in the trash. See 'covey trash list'.");
        }
    }

    @Command(name = "delete", description = "Deletes a snapshot of an instance.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "INSTANCE", description = INSTANCE) String instance,
            @Parameters(index = "1", paramLabel = "SNAPSHOT", description = SNAPSHOT) String name) {
        follow.awaitResult(options, confirm.client(options).delete(one(instance, name)), clock, "Deleted");
    }

    private static String all(String instance) {
        return ApiRequests.of("instances", instance) + "/volume-snapshots";
    }

    private static String one(String instance, String snapshot) {
        return all(instance) + "/" + ApiClient.encodeSegment(snapshot);
    }
}
