package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.docker.RootCopy;
import dev.covey.agent.guests.docker.RootUpdate;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.ArchiveRequest.InstanceSource;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.VolumeItem;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads an instance of this worker, or some volumes alone, as an archive from one moment. Thread-safe.
 *
 * @param indexes holds what the {@link DifferenceEncoder} knows of each instance
 */
record InstanceArchives(
        DesiredState desired,
        VolumeStore volumes,
        DockerEngine containers,
        BackupChains chains,
        Path indexes,
        TaskRunner tasks) {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceArchives.class);

    /** Fixes the content of the volumes. */
    @FunctionalInterface
    private interface Capture {
        void take(SnapshotMoment moment) throws IOException;
    }

    /** Opens the archive, which keeps its files in {@code scratch} and a snapshot until it is closed. */
    InputStream open(InstanceSource source, Path scratch) throws IOException, InstanceException {
        Reading reading = new Reading(source, scratch);
        try {
            return new CheckedInput(reading.open(), _ -> {}, reading);
        } catch (IOException | InstanceException e) {
            reading.close();
            throw e;
        }
    }

    /**
     * Returns how many bytes of the backup with this version differ from its volumes, although no write explains that.
     * Empty if the writes since that backup are unknown.
     */
    OptionalLong compare(String version, InputStream backup) throws IOException {
        Optional<BackupChains.Link> link = chains.find(version);
        if (link.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            long differing = new BackupComparison(volumes, link.get()).differingBytes(backup);
            if (differing > 0) {
                chains.end(link.get().series());
            }
            return OptionalLong.of(differing);
        } catch (UnknownChangesException _) {
            return OptionalLong.empty();
        }
    }

    /** One archive. For one thread. */
    private final class Reading implements Closeable {
        private final InstanceSource source;
        private final Path scratch;
        private final List<VolumeItem> disks;
        private final boolean container;
        private final RootFiles root;
        private Optional<VolumeStore.TemporarySnapshot> snapshot = Optional.empty();

        /** Follows the writes while the volumes themselves are read. */
        private Optional<BackupChains.Link> live = Optional.empty();

        Reading(InstanceSource source, Path scratch) throws IOException {
            this.source = source;
            this.scratch = scratch;
            root = new RootFiles(scratch);
            disks = assignedVolumes();
            container = instance().filter(item -> !item.hasMachine()).isPresent();
        }

        private Optional<InstanceItem> instance() {
            return desired.get(InstanceReconciler.PREFIX + source.getId()).map(Item::getInstance);
        }

        /** Returns the volumes, if they are those that the manifest describes. */
        private List<VolumeItem> assignedVolumes() throws IOException {
            Optional<List<VolumeItem>> assigned = source.getId().isEmpty()
                    ? Optional.of(source.getVolumesList().stream()
                            .flatMap(id -> desired.get(VolumeReconciler.PREFIX + id).map(Item::getVolume).stream())
                            .toList())
                    : instance().map(InstanceItem::getVolumesList);
            return assigned.filter(
                            all -> all.stream().map(VolumeItem::getId).toList().equals(source.getVolumesList()))
                    .filter(all ->
                            all.stream().map(VolumeItem::getSize).toList().equals(source.getSizesList()))
                    .orElseThrow(() -> new IOException("It has moved, or its volumes have changed. Try again."));
        }

        InputStream open() throws IOException, InstanceException {
            Optional<BackupChains.Link> parent = chains.parent(source.getSeries(), disks, scratch);
            Optional<Map<String, Path>> changes = parent.isPresent() ? changesSince(parent.get()) : Optional.empty();
            Map<String, Path> entries = new LinkedHashMap<>();
            if (changes.isPresent()) {
                addText(entries, ArchiveFormat.PARENT, parent.orElseThrow().version());
                addText(entries, ArchiveFormat.MANIFEST, source.getManifest());
                entries.putAll(changes.get());
                return new ArchiveSource(entries, false, ArchiveSource.LaterEntries.NONE);
            }
            ArchiveSource archive = everything(entries);
            return source.getDifferenceIn().isEmpty()
                    ? archive
                    : new DifferenceEncoder(archive, index(), scratch, source.getBackup());
        }

        /** Where a snapshot would be a whole copy, this reads the volumes themselves, and then what has changed. */
        private ArchiveSource everything(Map<String, Path> entries) throws IOException, InstanceException {
            if (!hasInstantSnapshots()) {
                live = chains.begin(source.getSeries(), disks);
            }
            if (live.isEmpty()) {
                addText(entries, ArchiveFormat.MANIFEST, source.getManifest());
                entries.putAll(snapshot());
                return new ArchiveSource(entries, source.getSparse(), ArchiveSource.LaterEntries.NONE);
            }
            addText(entries, ArchiveFormat.MANIFEST_BEFORE_CHANGES, source.getManifest());
            for (int index = 0; index < disks.size(); index++) {
                entries.put(ArchiveFormat.disk(index), volumes.path(disks.get(index)));
            }
            return new ArchiveSource(entries, source.getSparse(), this::catchUp);
        }

        private boolean hasInstantSnapshots() throws IOException {
            for (VolumeItem disk : disks) {
                if (!volumes.backend(disk).hasInstantSnapshots()) {
                    return false;
                }
            }
            return true;
        }

        private Map<String, Path> catchUp() throws IOException {
            try {
                Optional<Map<String, Path>> changes = changesSince(live.orElseThrow());
                return changes.isPresent() ? changes.get() : snapshot();
            } catch (InstanceException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        /** Returns the entries after the manifest, with changes for disks; empty if those are no longer known. */
        private Optional<Map<String, Path>> changesSince(BackupChains.Link parent)
                throws IOException, InstanceException {
            List<Path> files = IntStream.range(0, disks.size())
                    .mapToObj(index -> scratch.resolve(ArchiveFormat.changes(index, 0)))
                    .toList();
            Capture changes = moment -> chains.collect(parent, source.getSeries(), disks, files, moment);
            try {
                if (!container || !withChangedFiles(chains.rootIndex(parent), changes)) {
                    if (disks.isEmpty()) {
                        return Optional.empty();
                    }
                    atOneMoment(changes);
                }
            } catch (UnknownChangesException e) {
                Files.deleteIfExists(root.update().changed());
                LOG.info("a backup reads all data, because the changes are no longer known");
                return Optional.empty();
            }
            return Optional.of(entries(index -> ArchiveFormat.changes(index, 0), files));
        }

        /** Returns the entries after the manifest, with the disks of a new snapshot. */
        private Map<String, Path> snapshot() throws IOException, InstanceException {
            atOneMoment(moment -> {
                chains.begin(source.getSeries(), disks).ifPresent(chains::keep);
                snapshot = Optional.of(volumes.temporarySnapshot(disks, moment));
            });
            List<Path> files = new ArrayList<>();
            for (VolumeItem disk : disks) {
                files.add(snapshot.orElseThrow().path(disk));
            }
            return entries(ArchiveFormat::disk, files);
        }

        /** Captures the volumes, and writes all of a container's own files. */
        private void atOneMoment(Capture capture) throws IOException, InstanceException {
            if (!container) {
                capture.take(SnapshotMoment.ALONE);
                return;
            }
            Path index = scratch.resolve("index");
            try (RootCopy copy = new RootCopy(containers, source.getId(), root.copy(), tasks)) {
                if (source.getOwnDiskHasData() || source.hasSeries()) {
                    copy.begin();
                }
                if (source.getOwnDiskHasData()) {
                    capture.take(copy);
                    copy.finish();
                } else {
                    copy.finishWithoutPause();
                    capture.take(SnapshotMoment.ALONE);
                }
                copy.writeIndex(index);
            }
            chains.keepRootIndex(source.getSeries().getVersion(), index);
        }

        /** The same with those that have changed since the copy in an index. Does nothing unless it returns true. */
        private boolean withChangedFiles(Path index, Capture capture) throws IOException, InstanceException {
            try (var update =
                    new RootUpdate(containers, source.getId(), root.update(), source.getOwnDiskHasData(), tasks)) {
                if (!update.begin(index)) {
                    return false;
                }
                capture.take(update);
            }
            chains.keepRootIndex(source.getSeries().getVersion(), index);
            return true;
        }

        private Map<String, Path> entries(IntFunction<String> name, List<Path> ofDisks)
                throws IOException, InstanceException {
            var _ = assignedVolumes(); // they may have changed meanwhile
            Map<String, Path> entries = new LinkedHashMap<>();
            for (int index = 0; index < disks.size(); index++) {
                entries.put(name.apply(index), ofDisks.get(index));
                byte[] variables = volumes.firmware(disks.get(index)).read();
                if (variables.length > 0) {
                    String firmware = ArchiveFormat.firmwareVariables(index);
                    entries.put(firmware, Files.write(scratch.resolve(firmware), variables));
                }
            }
            if (container) {
                Files.write(
                        scratch.resolve(ArchiveFormat.CONFIGURATION),
                        containers.roots().configuration(source.getId()));
                Stream.of(
                                ArchiveFormat.CONFIGURATION,
                                ArchiveFormat.ROOT,
                                ArchiveFormat.ROOT_OUTDATED,
                                ArchiveFormat.ROOT_CHANGED)
                        .filter(own -> Files.exists(scratch.resolve(own)))
                        .forEach(own -> entries.put(own, scratch.resolve(own)));
            }
            return entries;
        }

        private void addText(Map<String, Path> entries, String name, String text) throws IOException {
            entries.put(name, Files.writeString(scratch.resolve(name), text));
        }

        @Override
        public void close() throws IOException {
            live.ifPresent(BackupChains.Link::close);
            if (snapshot.isPresent()) {
                snapshot.get().close();
            }
        }

        /** Returns the index of the instance's last backup, and deletes those of instances that have left. */
        private Path index() throws IOException {
            for (String instance : Objects.requireNonNullElse(indexes.toFile().list(), new String[0])) {
                if (desired.get(InstanceReconciler.PREFIX + instance).isEmpty()) {
                    ArchiveWorkspace.delete(indexes.resolve(instance));
                }
            }
            Path index =
                    Files.createDirectories(indexes.resolve(source.getId())).resolve(source.getDifferenceIn());
            if (source.getFromScratch()) {
                Files.deleteIfExists(index);
            }
            return index;
        }
    }
}
