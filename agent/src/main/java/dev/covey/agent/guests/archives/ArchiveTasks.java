package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.docker.ContainerRoots;
import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.docker.RootCopy;
import dev.covey.agent.guests.instances.ImageExporter;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.volumes.FirmwareVariables;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.VolumeItem;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the masters' requests to copy archives of instances and to maintain backup repositories.
 *
 * @param directory holds temporary files and restic's cache
 */
public record ArchiveTasks(
        DesiredState desired,
        VolumeStore volumes,
        DockerEngine containers,
        Path directory,
        HostPrograms programs,
        TaskRunner tasks,
        Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveTasks.class);

    /** For the requests that an API call waits for. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(16);

    private static final Duration VOLUME_TIMEOUT = Duration.ofMinutes(2);

    /** Deletes what an earlier agent left, and returns the tasks by the type of request. */
    public Map<NodeRequest.TaskCase, NodeTask> all() {
        try {
            ArchiveWorkspace.delete(directory.resolve("work"));
        } catch (IOException e) {
            LOG.warn("cannot delete the temporary files of backups: {}", e.toString());
        }
        return Map.of(NodeRequest.TaskCase.ARCHIVE, this::copy, NodeRequest.TaskCase.REPOSITORY, this::maintain);
    }

    private ArchiveWorkspace workspace(BooleanSupplier abandon) throws IOException {
        SecretFile.ensurePrivateDirectory(directory);
        Path parent = Files.createDirectories(directory.resolve("work"));
        return new ArchiveWorkspace(Files.createTempDirectory(parent, ""), programs, tasks, abandon);
    }

    private ResticRepository repository(RepositoryAccess access, ArchiveWorkspace work) {
        return new ResticRepository(access, work, directory.resolve("cache"));
    }

    private int maintain(NodeRequest request, NodeReplyStream reply) throws IOException {
        RepositoryRequest what = request.getRepository();
        boolean brief = what.hasOpen() || what.hasList();
        long start = clock.nanos();
        if (!brief) {
            reply.begun();
        }
        try (ArchiveWorkspace work = workspace(
                () -> reply.isDisconnected() || (brief && clock.since(start).compareTo(ANSWER_TIMEOUT) > 0))) {
            ResticRepository repository = repository(what.getRepository(), work);
            switch (what.getActionCase()) {
                case OPEN -> repository.open();
                case UNLOCK -> repository.unlock();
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

    private int copy(NodeRequest request, NodeReplyStream reply) throws IOException, InstanceException {
        ArchiveRequest what = request.getArchive();
        reply.begun();
        try (ArchiveWorkspace work = workspace(reply::isDisconnected);
                InputStream source = source(what, work, reply)) {
            InputStream archive = new CheckedInput(source, _ -> work.check(), () -> {});
            switch (what.getSinkCase()) {
                case SAVE -> send(reply, save(what.getSave(), archive, work));
                case FILL -> fill(what.getFill().getVolumesList(), archive, work, reply);
                case FILE -> {
                    OutputStream to = output(reply);
                    new ArchivedFiles(what.getFile(), work).copy(archive, to);
                    to.flush();
                }
                case SINK_NOT_SET -> compress(archive, output(reply));
            }
        } catch (EOFException | ZipException e) {
            throw new IOException("The archive is damaged or incomplete.", e);
        }
        return 0;
    }

    private ArchiveReply.Builder save(ArchiveRequest.BackupSink sink, InputStream input, ArchiveWorkspace work)
            throws IOException {
        ResticRepository repository = repository(sink.getRepository(), work);
        try (InputStream archive = sink.getDifference()
                ? new DifferenceDecoder(
                        input, id -> repository.read(id, sink.getBackup().getInstance()))
                : input) {
            return ArchiveReply.newBuilder().setAddedBytes(repository.save(sink.getBackup(), archive));
        } catch (DifferenceDecoder.UnreadableBaseException e) {
            LOG.info("cannot read the last backup of {}: {}", sink.getBackup().getName(), e.getMessage());
            return ArchiveReply.newBuilder().setBaseUnreadable(true);
        }
    }

    /** Only a complete archive gets the trailer, by which its reader knows that it is complete. */
    private static void compress(InputStream archive, OutputStream to) throws IOException {
        GZIPOutputStream gzip = new GZIPOutputStream(to, ArchiveFormat.BLOCK_BYTES) {
            {
                def.setLevel(Deflater.BEST_SPEED);
            }
        };
        archive.transferTo(gzip);
        gzip.close();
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

    private InputStream source(ArchiveRequest what, ArchiveWorkspace work, NodeReplyStream reply)
            throws IOException, InstanceException {
        return switch (what.getSourceCase()) {
            case INSTANCE ->
                what.getInstance().getId().isEmpty()
                        ? readVolumes(what.getInstance(), work.directory())
                        : read(what.getInstance(), work.directory());
            case BACKUP ->
                repository(what.getBackup().getRepository(), work)
                        .read(what.getBackup().getId());
            case SOURCE_NOT_SET -> new GZIPInputStream(reply.input(_ -> {}), ArchiveFormat.BLOCK_BYTES);
        };
    }

    private InputStream read(ArchiveRequest.InstanceSource source, Path scratch) throws IOException, InstanceException {
        InstanceItem instance = assigned(source);
        Map<String, Path> entries = new LinkedHashMap<>();
        entries.put(
                ArchiveFormat.MANIFEST,
                Files.writeString(scratch.resolve(ArchiveFormat.MANIFEST), source.getManifest()));
        Path configuration = scratch.resolve(ArchiveFormat.CONFIGURATION);
        Path root = scratch.resolve(ArchiveFormat.ROOT);
        if (!instance.hasMachine()) {
            Files.write(configuration, containers.roots().configuration(instance.getId()));
        }
        VolumeStore.TemporarySnapshot snapshot = snapshot(instance, source.getOwnDiskHasData(), root);
        try {
            List<VolumeItem> disks = assigned(source).getVolumesList();
            for (int index = 0; index < disks.size(); index++) {
                entries.put(ArchiveFormat.disk(index), snapshot.path(disks.get(index)));
                byte[] variables = volumes.firmware(disks.get(index)).read();
                if (variables.length > 0) {
                    String name = ArchiveFormat.firmwareVariables(index);
                    entries.put(name, Files.write(scratch.resolve(name), variables));
                }
            }
            if (!instance.hasMachine()) {
                entries.put(ArchiveFormat.CONFIGURATION, configuration);
                entries.put(ArchiveFormat.ROOT, root);
            }
            ArchiveSource archive = new ArchiveSource(entries, source.getSparse());
            return new CheckedInput(
                    source.getDifferenceIn().isEmpty()
                            ? archive
                            : new DifferenceEncoder(archive, index(source), scratch, source.getBackup()),
                    _ -> {},
                    snapshot::close);
        } catch (IOException e) {
            snapshot.close();
            throw e;
        }
    }

    /** Reads volumes from one moment, whichever instances have them. */
    private InputStream readVolumes(ArchiveRequest.InstanceSource source, Path scratch) throws IOException {
        List<VolumeItem> disks = source.getVolumesList().stream()
                .flatMap(id -> desired.get(VolumeReconciler.PREFIX + id).map(Item::getVolume).stream())
                .toList();
        if (!disks.stream().map(VolumeItem::getSize).toList().equals(source.getSizesList())) {
            throw new IOException("A volume has moved, or its size has changed. Try again.");
        }
        Map<String, Path> entries = new LinkedHashMap<>();
        entries.put(
                ArchiveFormat.MANIFEST,
                Files.writeString(scratch.resolve(ArchiveFormat.MANIFEST), source.getManifest()));
        VolumeStore.TemporarySnapshot snapshot = volumes.temporarySnapshot(disks, SnapshotMoment.ALONE);
        try {
            for (int index = 0; index < disks.size(); index++) {
                entries.put(ArchiveFormat.disk(index), snapshot.path(disks.get(index)));
            }
        } catch (IOException e) {
            snapshot.close();
            throw e;
        }
        return new CheckedInput(new ArchiveSource(entries, source.getSparse()), _ -> {}, snapshot::close);
    }

    /** Takes a snapshot of the volumes, and writes a container's own files to {@code root}. */
    private VolumeStore.TemporarySnapshot snapshot(InstanceItem instance, boolean ownDiskHasData, Path root)
            throws IOException, InstanceException {
        if (instance.hasMachine() || !ownDiskHasData) {
            if (!instance.hasMachine()) {
                containers.roots().export(instance.getId(), root);
            }
            return volumes.temporarySnapshot(instance.getVolumesList(), SnapshotMoment.ALONE);
        }
        try (RootCopy copy = new RootCopy(containers, instance.getId(), root, tasks)) {
            copy.begin();
            VolumeStore.TemporarySnapshot snapshot = volumes.temporarySnapshot(instance.getVolumesList(), copy);
            try {
                copy.finish();
                return snapshot;
            } catch (IOException | InstanceException e) {
                snapshot.close();
                throw e;
            }
        }
    }

    /** Returns the index of an instance's last backup, and deletes those of instances that have left. */
    private Path index(ArchiveRequest.InstanceSource source) throws IOException {
        Path all = directory.resolve("indexes");
        for (String instance : Objects.requireNonNullElse(all.toFile().list(), new String[0])) {
            if (desired.get(InstanceReconciler.PREFIX + instance).isEmpty()) {
                ArchiveWorkspace.delete(all.resolve(instance));
            }
        }
        Path index = Files.createDirectories(all.resolve(source.getId())).resolve(source.getDifferenceIn());
        if (source.getFromScratch()) {
            Files.deleteIfExists(index);
        }
        return index;
    }

    /** Returns the instance, if it has the volumes that its manifest describes. */
    private InstanceItem assigned(ArchiveRequest.InstanceSource source) throws IOException {
        return desired.get(InstanceReconciler.PREFIX + source.getId())
                .map(Item::getInstance)
                .filter(item -> item.getVolumesList().stream()
                        .map(VolumeItem::getId)
                        .toList()
                        .equals(source.getVolumesList()))
                .filter(item -> item.getVolumesList().stream()
                        .map(VolumeItem::getSize)
                        .toList()
                        .equals(source.getSizesList()))
                .orElseThrow(
                        () -> new IOException("The instance has moved, or its volumes have changed. Try" + " again."));
    }

    private void fill(List<String> ids, InputStream archive, ArchiveWorkspace work, NodeReplyStream reply)
            throws IOException, InstanceException {
        TarArchiveInputStream tar = ArchiveFormat.open(archive);
        send(
                reply,
                ArchiveReply.newBuilder().setManifest(new String(ArchiveFormat.manifest(tar), StandardCharsets.UTF_8)));
        int filled = 0;
        String name = ArchiveFormat.next(tar);
        while (filled < ids.size() && name.equals(ArchiveFormat.disk(filled))) {
            VolumeItem volume = awaitVolume(ids.get(filled), work);
            try (VolumeStore.Locks _ = volumes.lock(List.of(volume))) {
                ArchiveFormat.write(tar, volumes.pathToOverwrite(volume));
                name = ArchiveFormat.next(tar);
                if (name.equals(ArchiveFormat.firmwareVariables(filled))) {
                    volumes.firmware(volume).save(tar.readNBytes(FirmwareVariables.MAX_BYTES + 1));
                    name = ArchiveFormat.next(tar);
                }
            }
            filled++;
        }
        byte[] configuration =
                tar.readNBytes(name.equals(ArchiveFormat.CONFIGURATION) ? ArchiveFormat.MAX_JSON_BYTES : 0);
        Path root = work.directory().resolve(ArchiveFormat.ROOT);
        if (configuration.length > 0 && ArchiveFormat.next(tar).equals(ArchiveFormat.ROOT)) {
            ArchiveFormat.extract(tar, root);
        }
        archive.transferTo(OutputStream.nullOutputStream()); // the checksum is at the end
        send(reply, ArchiveReply.newBuilder().setFilledDisks(filled));
        if (Files.exists(root)) {
            try (InputStream image = ContainerRoots.archive(root, "", configuration)) {
                ImageExporter.send(image::transferTo, work.directory(), reply);
            }
        }
    }

    /** Waits until the masters know that the volume exists, so that it is never created anew. */
    private VolumeItem awaitVolume(String id, ArchiveWorkspace work) throws IOException {
        long start = clock.nanos();
        while (clock.since(start).compareTo(VOLUME_TIMEOUT) < 0) {
            work.check();
            Optional<VolumeItem> volume =
                    desired.get(VolumeReconciler.PREFIX + id).map(Item::getVolume);
            Optional<String> failure = volume.flatMap(volumes::failure);
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
            if (volume.filter(item -> !item.getCreate() && volumes.isReady(item))
                    .isPresent()) {
                return volume.get();
            }
            TaskRunner.pause(Duration.ofMillis(100));
        }
        throw new IOException("A new volume was not ready within two minutes.");
    }
}
