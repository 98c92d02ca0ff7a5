package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.disks.DiskSource;
import dev.covey.cli.disks.DiskUpload;
import dev.covey.cli.disks.OpenDisk;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
        TextTable<Api.Volume> table = new TextTable<>(
                Api.Volume::of,
                volume -> new TableRow()
                        .text("NAME", volume.name())
                        .text("STATE", volume.status().state())
                        .text("SIZE", volume.grows() ? "auto" : CellFormatter.capacity(volume.bytesJson()))
                        .text("USED", CellFormatter.capacity(volume.usedBytesJson()))
                        .text("WORKER", volume.status().nodeName())
                        .text("POOL", volume.pool())
                        .text("INSTANCE", volume.instanceName())
                        .text("REPLICA", replica(volume))
                        .text("WHY", volume.status().why()));
        selection.print(options, ALL, table);
    }

    @Command(name = "restore", description = "Restores a volume from a backup, as a new volume or in place.")
    void restore(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin InstanceBackupCommands.RepositoryOption repository,
            @Parameters(paramLabel = "VOLUME", description = "The name of the volume that was saved.") String volume,
            @ApiField("backup")
                    @Option(
                            names = "--from",
                            paramLabel = "BACKUP",
                            description =
                                    "The id of a backup of it, its instance or its project. Defaults to the newest.")
                    @Nullable
                    String backup,
            @ApiField("name")
                    @Option(
                            names = "--as",
                            paramLabel = "NEW",
                            description = "Name of the new volume. Defaults to VOLUME.")
                    @Nullable
                    String name,
            @Option(
                            names = "--in-place",
                            description =
                                    "Replace the volume's data. What uses it restarts, and its present data goes to the trash.")
                    boolean inPlace) {
        var body = new Api.RestoreVolumeRequest()
                .backup(backup)
                .repository(repository.name)
                .name(name)
                .inPlace(inPlace);
        follow.awaitResult(
                options, options.client().post(ApiRequests.of(ALL, volume) + ":restore", body), clock, "Restored");
    }

    private String replica(Api.Volume volume) {
        String node = CellFormatter.text(volume.replication().nodeName());
        String dataFrom = volume.replication().dataFrom();
        if (node.isEmpty()) {
            return "";
        }
        return node
                + ", "
                + (dataFrom.isEmpty()
                        ? "no data yet"
                        : CellFormatter.brief(Duration.between(Instant.parse(dataFrom), clock.instant())) + " old");
    }

    @Command(
            name = "import",
            description = {
                "Copies a disk in any format that qemu-img reads into a new volume.",
                "Holes are skipped. Repeat the command to go on after an interruption. Boot from it with 'covey instance create NAME --volume VOLUME:/'."
            })
    void upload(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new volume.") String name,
            @Parameters(index = "1", paramLabel = "FILE", description = "A disk image or a block device.") Path file,
            @Option(
                            names = "--format",
                            paramLabel = "FORMAT",
                            description =
                                    "Such as raw, qcow2, vmdk, vdi or vhdx. Defaults to what the file looks like.")
                    @Nullable
                    String format,
            @ApiField("node")
                    @Option(
                            names = "--on",
                            paramLabel = "NODE",
                            description = "Its worker. Defaults to the one with the most room.")
                    @Nullable
                    String node,
            @Option(
                            names = "--pool",
                            paramLabel = "POOL",
                            description = "Its pool. Defaults to the worker's data directory.")
                    @Nullable
                    String pool) {
        try (OpenDisk disk = new OpenDisk(DiskSource.local(file, Optional.ofNullable(format)))) {
            var upload = new DiskUpload(
                    options.client(),
                    new WaitOptions().waiter(options, clock),
                    disk,
                    new Api.BeginUploadRequest().name(name).node(node).pool(pool));
            upload.copy();
            options.output().done(upload.finish(Optional.empty()), "Volume '%s' is imported.".formatted(name));
        }
    }

    @Command(
            name = "attach",
            description = {
                "Attaches a volume to an instance.",
                "A virtual machine gets it at once. On SATA, and in a container, it comes at the next start."
            })
    void attach(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "INSTANCE", description = "The instance's name or id.")
                    String instance,
            @Option(names = "--path", paramLabel = "DIRECTORY", description = "Where a container mounts it.") @Nullable
                    String path,
            @Option(names = "--read-only", description = "The container can only read it.") boolean readOnly,
            @Option(
                            names = "--bus",
                            paramLabel = "scsi|virtio|sata",
                            description = "How a virtual machine sees it. Defaults to the bus of its other disks.")
                    @Nullable
                    String bus) {
        ApiReply changed = confirm.client(options)
                .post(
                        ApiRequests.of(ALL, name) + ":attach",
                        new Api.AttachVolumeRequest()
                                .instance(instance)
                                .path(path)
                                .bus(bus)
                                .readOnly(readOnly ? true : null));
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
                "Detaches a volume from all of its instances.",
                "A virtual machine loses it at once, so unmount it there first. A container must be stopped."
            })
    void detach(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        ApiReply reply = confirm.client(options).post(ApiRequests.of(ALL, name) + ":detach", Json.object());
        options.output().done(reply, "Volume '%s' is detached from all of its instances.".formatted(name));
    }

    @Command(
            name = "recover",
            description = {
                "Chooses a volume's copy after a restore of the cluster.",
                "Other copies with writes of their own become volumes."
            })
    void recover(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "NODE",
                            description = "The worker whose copy to use.")
                    String from) {
        ApiReply reply = options.client()
                .post(ApiRequests.of(ALL, name) + ":recover", new Api.RecoverVolumeRequest().from(from));
        options.output()
                .done(
                        reply,
                        "Volume '%s' will continue from its copy on '%s'. See 'covey volume list'."
                                .formatted(name, from));
    }

    @Command(name = "replicate", description = "Updates a volume's replica now.")
    void replicate(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        ApiReply started = options.client().post(ApiRequests.of(ALL, name) + ":replicate", Json.object());
        follow.awaitResult(options, started, clock, "Replicated");
    }

    @Command(
            name = "verify",
            description = {
                "Compares all of a volume with its replica now.",
                "It repairs the replica, and fails if it was damaged. After a crash, differences count as missed writes.",
                "Workers also do this slowly in the background."
            })
    void verify(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        ApiReply started = options.client().post(ApiRequests.of(ALL, name) + ":verify", Json.object());
        follow.awaitResult(options, started, clock, "Verified the replica of");
    }

    @Command(
            name = "snapshot",
            description = {
                "Takes a snapshot of one volume, even while it is in use.",
                "For an instance with several volumes, use 'covey snapshot create'."
            })
    void snapshot(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "NAME", description = "Name of the snapshot.") String snapshot) {
        ApiReply started = options.client()
                .post(ApiRequests.of(ALL, name) + "/snapshots", new Api.VolumeSnapshotRequest().name(snapshot));
        follow.awaitResult(options, started, clock, "Took");
    }

    @Command(name = "snapshots", description = "Lists a volume's snapshots.")
    void snapshots(@Mixin GlobalOptions options, @Parameters(paramLabel = "VOLUME", description = VOLUME) String name) {
        TextTable<Api.Snapshot> table = new TextTable<>(
                Api.Snapshot::of,
                snapshot -> new TableRow()
                        .text("NAME", snapshot.name())
                        .time("TAKEN", snapshot.at())
                        .text("SIZE", CellFormatter.capacity(snapshot.bytesJson())));
        options.output()
                .list(
                        OutputPrinter.items(Api.Volume.of(options.client().get(ApiRequests.of(ALL, name)))
                                .snapshotsJson()),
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
        ApiReply started = confirm.client(options).post(snapshotPath(name, snapshot) + ":rollback", Json.object());
        follow.awaitResult(options, started, clock, "Rolled back to");
        if (follow.waitOptions.wait) {
            options.output().note("The data from before is in the trash. See 'covey trash list'.");
        }
    }

    @Command(name = "delete-snapshot", description = "Deletes a snapshot of a volume.")
    void deleteSnapshot(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "VOLUME", description = VOLUME) String name,
            @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "The snapshot's name.") String snapshot) {
        follow.awaitResult(options, confirm.client(options).delete(snapshotPath(name, snapshot)), clock, "Deleted");
    }

    private static String snapshotPath(String volume, String snapshot) {
        return ApiRequests.of(ALL, volume) + "/snapshots/" + ApiClient.encodeSegment(snapshot);
    }
}
