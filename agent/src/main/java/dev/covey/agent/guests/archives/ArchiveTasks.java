package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.docker.ContainerRoots;
import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.instances.ImageExporter;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.PackageInstaller;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import dev.covey.wire.v1.VolumeItem;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the masters' requests to copy archives of instances and to maintain backup repositories.
 *
 * @param guests absent on a master that runs none, and only opens repositories
 * @param directory holds temporary files and restic's cache
 */
public record ArchiveTasks(
        Optional<LocalGuests> guests, Path directory, HostPrograms programs, TaskRunner tasks, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveTasks.class);

    /** For the requests that an API call waits for. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(16);

    private static final Duration VOLUME_TIMEOUT = Duration.ofMinutes(2);

    private static final long ROOM_CHECK_BYTES = 8 << 20;

    /** The instances and volumes of a worker. */
    public record LocalGuests(DesiredState desired, VolumeStore volumes, DockerEngine containers) {}

    /** Deletes what an earlier agent left, and returns the tasks by the type of request. */
    public Map<NodeRequest.TaskCase, NodeTask> all() {
        try {
            ArchiveWorkspace.delete(directory.resolve("work"));
        } catch (IOException e) {
            LOG.warn("cannot delete the temporary files of backups: {}", e.toString());
        }
        Optional<InstanceArchives> instances = guests.map(local -> new InstanceArchives(
                local.desired(),
                local.volumes(),
                local.containers(),
                new BackupChains(local.volumes(), directory.resolve("work/chains"), clock),
                directory.resolve("indexes"),
                tasks));
        return Map.of(
                NodeRequest.TaskCase.ARCHIVE,
                (request, reply) -> copy(request.getArchive(), instances, reply),
                NodeRequest.TaskCase.REPOSITORY,
                this::maintain);
    }

    private ArchiveWorkspace workspace(BooleanSupplier abandon) throws IOException {
        SecretFile.ensurePrivateDirectory(directory);
        Path parent = Files.createDirectories(directory.resolve("work"));
        return new ArchiveWorkspace(Files.createTempDirectory(parent, ""), programs, tasks, abandon);
    }

    private ResticRepository repository(RepositoryAccess access, ArchiveWorkspace work) throws IOException {
        SupportedProgram.RESTIC.requireRecent(programs);
        return new ResticRepository(new ResticProgram(access, work, directory.resolve("cache"), clock));
    }

    private int maintain(NodeRequest request, NodeReplyStream reply) throws IOException {
        RepositoryRequest what = request.getRepository();
        boolean brief = !request.hasAttachment();
        long start = clock.nanos();
        if (!brief) {
            reply.begun();
            // A master does not get it at its join, because a cluster without data never needs it.
            if (programs.find("restic").isEmpty()) {
                new PackageInstaller(programs, LOG::info).install(List.of(ProgramSet.BACKUPS));
            }
        }
        try (ArchiveWorkspace work = workspace(
                () -> reply.isDisconnected() || (brief && clock.since(start).compareTo(ANSWER_TIMEOUT) > 0))) {
            ResticRepository repository = repository(what.getRepository(), work);
            switch (what.getActionCase()) {
                case OPEN -> repository.open();
                case UNLOCK -> repository.restic().removeAbandonedLocks();
                case LIST -> send(reply, ArchiveReply.newBuilder().addAllBackups(repository.list()));
                case VERIFY -> repository.verify();
                case DELETE -> repository.delete(what.getDelete());
                case RETAIN -> repository.retain(what.getRetain());
                case ACTION_NOT_SET -> throw new IOException("The worker runs an older version of Covey.");
            }
        }
        return 0;
    }

    private static void send(NodeReplyStream reply, ArchiveReply.Builder message) throws IOException {
        reply.send(NodeReply.newBuilder().setArchive(message));
    }

    private int copy(ArchiveRequest what, Optional<InstanceArchives> instances, NodeReplyStream reply)
            throws IOException, InstanceException {
        reply.begun();
        try (ArchiveWorkspace work = workspace(reply::isDisconnected);
                InputStream source = source(what, instances, work, reply)) {
            InputStream archive = new CheckedInput(source, _ -> work.check(), () -> {});
            switch (what.getSinkCase()) {
                case SAVE -> send(reply, save(what.getSave(), archive, work));
                case FILL -> fill(what.getFill(), archive, work, reply);
                case FILE -> {
                    OutputStream to = output(reply);
                    new ArchivedFiles(what.getFile(), work).copy(new ArchiveReader(archive), to);
                    to.flush();
                }
                case COMPARE -> {
                    ArchiveReply.Builder result = ArchiveReply.newBuilder();
                    instances
                            .orElseThrow(ArchiveTasks::noGuests)
                            .compare(what.getCompare().getVersion(), archive)
                            .ifPresent(result::setDifferingBytes);
                    send(reply, result);
                }
                case SINK_NOT_SET -> {
                    OutputStream compressed = new ArchiveCompressor(output(reply));
                    archive.transferTo(compressed);
                    compressed.close();
                }
            }
        } catch (EOFException | ZipException e) {
            throw new IOException("The archive is damaged or incomplete.", e);
        }
        return 0;
    }

    private ArchiveReply.Builder save(ArchiveRequest.BackupSink sink, InputStream input, ArchiveWorkspace work)
            throws IOException {
        ResticRepository repository = repository(sink.getRepository(), work);
        StoredBackup backup = sink.getBackup();
        BufferedInputStream received = new BufferedInputStream(sparingOwnDisk(input, sink.getRepository()));
        try {
            if (BackupLayers.hasChanges(received)) {
                return ArchiveReply.newBuilder().setAddedBytes(repository.save(backup, new BackupLayers(received)));
            }
            try (InputStream archive = sink.getDifference()
                    ? new DifferenceDecoder(received, () -> repository.readBase(backup.getInstance()))
                    : received) {
                return ArchiveReply.newBuilder().setAddedBytes(repository.save(backup, archive));
            }
        } catch (UnreadableBaseException e) {
            LOG.info("cannot read the last backup of {}: {}", backup.getName(), e.getMessage());
            return ArchiveReply.newBuilder().setBaseUnreadable(true);
        }
    }

    /** Ends a backup to the node's own disk well before its database or its guests run out of room. */
    private InputStream sparingOwnDisk(InputStream input, RepositoryAccess repository) throws IOException {
        String location = repository.getLocation();
        if (!location.startsWith("/")
                || !Files.exists(Path.of(location))
                || !Files.getFileStore(Path.of(location)).equals(Files.getFileStore(directory))) {
            return input;
        }
        long margin = DiskReserve.bytes(directory.toFile().getTotalSpace());
        AtomicLong unchecked = new AtomicLong(ROOM_CHECK_BYTES);
        CheckedInput.Check room = count -> {
            if (unchecked.addAndGet(count) >= ROOM_CHECK_BYTES) {
                unchecked.set(0);
                if (!DiskReserve.hasRoom(directory, margin)) {
                    throw new IOException(
                            "%s is on the node's own disk, which is nearly full. Make room, or back up to another disk."
                                    .formatted(location));
                }
            }
        };
        return new CheckedInput(input, room, () -> {});
    }

    private static IOException noGuests() {
        return new IOException("The node runs no instances.");
    }

    private static OutputStream output(NodeReplyStream reply) {
        return new BufferedOutputStream(
                new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        reply.output(new byte[] {(byte) one});
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        reply.output(Arrays.copyOfRange(bytes, offset, offset + length));
                    }
                },
                ArchiveFormat.BLOCK_BYTES);
    }

    private InputStream source(
            ArchiveRequest what, Optional<InstanceArchives> instances, ArchiveWorkspace work, NodeReplyStream reply)
            throws IOException, InstanceException {
        return switch (what.getSourceCase()) {
            case INSTANCE -> instances.orElseThrow(ArchiveTasks::noGuests).open(what.getInstance(), work.directory());
            case BACKUP ->
                repository(what.getBackup().getRepository(), work)
                        .read(what.getBackup().getId());
            case SOURCE_NOT_SET -> new GZIPInputStream(reply.input(_ -> {}), ArchiveFormat.BLOCK_BYTES);
        };
    }

    private void fill(ArchiveRequest.VolumeSink sink, InputStream input, ArchiveWorkspace work, NodeReplyStream reply)
            throws IOException, InstanceException {
        ArchiveReader archive = new ArchiveReader(input);
        send(reply, ArchiveReply.newBuilder().setManifest(new String(archive.manifest(), StandardCharsets.UTF_8)));
        var root = new RootFiles(Files.createDirectory(work.directory().resolve("restored")));
        LocalGuests local = guests.orElseThrow(ArchiveTasks::noGuests);
        var restore =
                new VolumeRestore(local.volumes(), disk -> awaitVolume(local, sink.getVolumesList(), disk, work), root);
        send(reply, ArchiveReply.newBuilder().setFilledDisks(restore.from(archive, sink.getOnlyDisks())));
        Optional<Path> files = root.merged();
        if (files.isPresent()) {
            try (InputStream image = ContainerRoots.archive(files.get(), "", restore.configuration())) {
                ImageExporter.send(image::transferTo, work.directory(), reply);
            }
        }
    }

    /** Waits until the masters know that the volume exists, so that it is never created anew. */
    private Optional<VolumeItem> awaitVolume(LocalGuests local, List<String> ids, int disk, ArchiveWorkspace work)
            throws IOException {
        if (disk >= ids.size()) {
            throw new IOException("The archive has more than %d disks.".formatted(ids.size()));
        }
        if (ids.get(disk).isEmpty()) {
            return Optional.empty();
        }
        VolumeStore volumes = local.volumes();
        long start = clock.nanos();
        while (clock.since(start).compareTo(VOLUME_TIMEOUT) < 0) {
            work.check();
            Optional<VolumeItem> volume =
                    local.desired().get(VolumeReconciler.PREFIX + ids.get(disk)).map(Item::getVolume);
            Optional<String> failure = volume.flatMap(volumes::failure);
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
            if (volume.filter(item -> !item.getCreate() && volumes.isReady(item))
                    .isPresent()) {
                return volume;
            }
            TaskRunner.pause(Duration.ofMillis(100));
        }
        throw new IOException("A new volume was not ready within two minutes.");
    }
}
