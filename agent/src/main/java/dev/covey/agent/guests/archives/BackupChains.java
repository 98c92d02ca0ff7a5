package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.volumes.ChangeFile;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ArchiveRequest.Series;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the changes to volumes since their backups. A <i>chain</i> is a backup that has read everything, with the
 * later ones that each add the changes. Nothing of this outlasts the agent, so a new one begins new chains.
 * Thread-safe.
 */
final class BackupChains {
    private static final Logger LOG = LoggerFactory.getLogger(BackupChains.class);

    /** Limits how long a write that the tracking had missed could be missing from the backups. */
    private static final Duration MAX_AGE = Duration.ofDays(7);

    private static final int MAX_LENGTH = 500;
    private static final long MIN_SPARE_BYTES = 64L << 20;

    private final VolumeStore store;
    private final Path rootIndexes;
    private final Clock clock;

    /** By version. Guarded by this. */
    private final Map<String, Link> links = new HashMap<>();

    /**
     * What is left of a chain's limits.
     *
     * @param began on the monotonic clock
     * @param spareBytes how many more bytes of changes it may get, all of which a restore must read
     */
    record Chain(long began, int length, long spareBytes) {
        Chain with(long changedBytes) {
            return new Chain(began, length + 1, spareBytes - changedBytes);
        }
    }

    /** One backup, with a cursor for the changes to each volume since it was read. */
    record Link(
            String series, String version, List<VolumeItem> volumes, List<ChangeTracker.Cursor> cursors, Chain chain)
            implements AutoCloseable {
        @Override
        public void close() {
            cursors.forEach(ChangeTracker.Cursor::close);
        }
    }

    BackupChains(VolumeStore store, Path rootIndexes, Clock clock) {
        this.rootIndexes = rootIndexes;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Follows volumes from now on, for a backup that reads them all; empty if that is not possible. The caller must
     * {@link #keep} or close the result.
     */
    Optional<Link> begin(Series series, List<VolumeItem> volumes) throws IOException {
        // Another worker may write to a shared pool unseen.
        if (series.getVersion().isEmpty() || volumes.stream().anyMatch(VolumeStore::isShared)) {
            return Optional.empty();
        }
        try (CloseStack open = new CloseStack()) {
            List<ChangeTracker.Cursor> cursors = follow(volumes, open);
            long bytes = 0;
            for (VolumeItem volume : volumes) {
                bytes += DiskFiles.dataBytes(store.path(volume));
            }
            open.keep();
            return Optional.of(
                    link(series, volumes, cursors, new Chain(clock.nanos(), 1, Math.max(MIN_SPARE_BYTES, bytes / 2))));
        } catch (UnknownChangesException e) {
            LOG.info("each backup reads all of the volumes {}, because their writes cannot be seen", copies(volumes));
            return Optional.empty();
        }
    }

    /** Lets later backups build on one. */
    synchronized void keep(Link link) {
        links.put(link.version(), link);
    }

    synchronized Optional<Link> find(String version) {
        return Optional.ofNullable(links.get(version));
    }

    /** Makes the next backup in a series read everything. */
    synchronized void end(String series) {
        drop(link -> link.series().equals(series));
    }

    /** Returns the file that describes a container's own files as a backup has them. It need not exist. */
    Path rootIndex(Link link) {
        return rootIndexes.resolve(Sha256Digests.hex(link.version()));
    }

    /** Gives the backup with this version such a file, if it exists and later backups can build on that one. */
    synchronized void keepRootIndex(String version, Path index) throws IOException {
        Optional<Link> link = find(version);
        if (link.isPresent() && Files.exists(index)) {
            Files.createDirectories(rootIndexes);
            Files.copy(index, rootIndex(link.get()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /**
     * Returns the earlier backup that the next one should build on, and stops following all others of these volumes in
     * the series.
     *
     * @param scratch where the changes would be collected
     */
    Optional<Link> parent(Series series, List<VolumeItem> volumes, Path scratch) throws IOException {
        Optional<Link> parent = keepNewest(series, copies(volumes));
        if (parent.isEmpty() || parent.get().chain().length() >= MAX_LENGTH) {
            return Optional.empty();
        }
        long bytes = 0;
        try {
            for (int i = 0; i < volumes.size(); i++) {
                bytes += ChangeFile.estimateBytes(
                        store.path(volumes.get(i)),
                        parent.get().cursors().get(i).peek());
            }
        } catch (UnknownChangesException e) {
            return Optional.empty();
        }
        // If this worker opens the repository too, it has the changes twice.
        boolean fits = bytes <= parent.get().chain().spareBytes() && DiskReserve.hasRoom(scratch, 2 * bytes);
        return parent.filter(_ -> fits);
    }

    private synchronized Optional<Link> keepNewest(Series series, List<String> copies) {
        drop(link -> clock.since(link.chain().began()).compareTo(MAX_AGE) >= 0);
        Predicate<Link> same = link ->
                link.series().equals(series.getName()) && copies(link.volumes()).equals(copies);
        Optional<Link> newest = series.getEarlierList().stream()
                .flatMap(version -> Optional.ofNullable(links.get(version)).stream())
                .filter(same)
                .findFirst();
        drop(same.and(link -> !newest.equals(Optional.of(link))));
        return newest;
    }

    private void drop(Predicate<Link> unwanted) {
        for (Link link : links.values().stream().filter(unwanted).toList()) {
            links.remove(link.version());
            SecretFile.delete(rootIndex(link));
            link.close();
        }
    }

    /**
     * Writes a {@link ChangeFile} for each volume, from the parent up to one moment. The guests wait only for the last
     * changes. The parent stays usable, because this backup may never reach the repository.
     *
     * @throws UnknownChangesException if a write may have been missed
     */
    void collect(Link parent, Series series, List<VolumeItem> volumes, List<Path> files, SnapshotMoment moment)
            throws IOException {
        try (CloseStack open = new CloseStack()) {
            List<ChangeTracker.Cursor> cursors = follow(volumes, open);
            List<BlockSet> pending = new ArrayList<>();
            for (ChangeTracker.Cursor cursor : parent.cursors()) {
                pending.add(cursor.peek());
            }
            long bytes = write(volumes, files, pending, cursors, moment);
            keep(link(series, volumes, cursors, parent.chain().with(bytes)));
            open.keep();
        }
    }

    /** Returns the size of the files. */
    private long write(
            List<VolumeItem> volumes,
            List<Path> paths,
            List<BlockSet> pending,
            List<ChangeTracker.Cursor> cursors,
            SnapshotMoment moment)
            throws IOException {
        List<ChangeFile> files = new ArrayList<>();
        try (CloseStack unfinished = new CloseStack()) {
            for (int i = 0; i < volumes.size(); i++) {
                files.add(unfinished.add(new ChangeFile(store.path(volumes.get(i)), paths.get(i))));
                files.get(i).addEnd();
                var _ = files.get(i).add(pending.get(i));
            }
            // The locks come first, so that a paused container does not wait for them.
            try (VolumeStore.Locks _ = store.lock(volumes)) {
                store.requireSameSizes(volumes);
                moment.around(() -> store.pauseOf(volumes).around(() -> addLatest(cursors, files)));
            }
            for (ChangeFile file : files) {
                file.close();
            }
            unfinished.keep();
        }
        return paths.stream().mapToLong(path -> path.toFile().length()).sum();
    }

    private static long addLatest(List<ChangeTracker.Cursor> cursors, List<ChangeFile> files) throws IOException {
        long bytes = 0;
        for (int i = 0; i < files.size(); i++) {
            bytes += files.get(i).add(cursors.get(i).take());
        }
        return bytes;
    }

    private List<ChangeTracker.Cursor> follow(List<VolumeItem> volumes, CloseStack open) throws IOException {
        List<ChangeTracker.Cursor> cursors = new ArrayList<>();
        for (VolumeItem volume : volumes) {
            cursors.add(open.add(store.follow(volume)));
        }
        return cursors;
    }

    private static Link link(Series series, List<VolumeItem> volumes, List<ChangeTracker.Cursor> cursors, Chain chain) {
        return new Link(series.getName(), series.getVersion(), volumes, cursors, chain);
    }

    private static List<String> copies(List<VolumeItem> volumes) {
        return volumes.stream().map(VolumeItem::getCopy).toList();
    }
}
