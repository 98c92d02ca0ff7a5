package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/**
 * This worker's volumes in all pools: where they are, whether they are ready, and their snapshots. Thread-safe. A
 * caller must hold a volume's lock to open a closed volume, or to change a volume without opening it.
 */
public final class VolumeStore {

    /** The ids of snapshots that no master knows begin with this. A new agent deletes them. */
    static final String TEMPORARY = "t";

    private final String node;
    private final Path directory;
    private final HostPrograms programs;
    private final IdGenerator ids;
    private final AtomicUpdates updates;
    private final List<VolumeUser> users = new CopyOnWriteArrayList<>();
    private final Map<PoolItem, VolumeBackend> backends = new ConcurrentHashMap<>();
    private final SpaceFigures space = new SpaceFigures();
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();
    private final Map<String, ChangeTracker> trackers = new ConcurrentHashMap<>();
    private final Map<String, Long> readyBytes = new ConcurrentHashMap<>();
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    /** Why a generation of a volume's specification could not be applied. */
    private record Failure(long generation, String why) {}

    /** Locks that the thread that took them must release. */
    public interface Locks extends AutoCloseable {
        @Override
        void close();
    }

    /** A snapshot that is deleted when it is closed. */
    public record TemporarySnapshot(VolumeStore store, List<VolumeItem> volumes, String id) implements AutoCloseable {

        /** Returns the file or block device with one volume's data. */
        public Path path(VolumeItem volume) throws IOException {
            return store.backend(volume).snapshotPath(volume.getCopy(), id);
        }

        @Override
        public void close() throws IOException {
            for (VolumeItem volume : volumes) {
                store.backend(volume).deleteSnapshot(volume.getCopy(), id);
            }
        }
    }

    /**
     * Creates a store; touches nothing.
     *
     * @param directory holds the default pool, and the records of all copies
     */
    public VolumeStore(String node, Path directory, HostPrograms programs, IdGenerator ids) {
        this.node = node;
        this.directory = directory.toAbsolutePath();
        this.programs = programs;
        this.ids = ids;
        this.updates = new AtomicUpdates(this.directory, this::records);
    }

    /** Returns whether the default pool of a store in this directory holds any volume. */
    public static boolean hasData(Path directory) {
        return Objects.requireNonNullElse(directory.resolve("data").toFile().list(), new String[0]).length > 0;
    }

    /** Registers an engine that opens volumes. */
    public void register(VolumeUser user) {
        users.add(user);
    }

    /** Returns whether other workers see a volume's data, so that no cache may hold its writes. */
    public static boolean isShared(VolumeItem volume) {
        return volume.getPool().getDriver().equals("shared");
    }

    /** Returns the backend of a volume's pool. */
    public VolumeBackend backend(VolumeItem volume) {
        return backend(volume.getPool());
    }

    VolumeBackend backend(PoolItem pool) {
        return backends.computeIfAbsent(pool, this::open);
    }

    SpaceFigures space() {
        return space;
    }

    /** Several nodes may share a machine, so each has its own folder or prefix in a local pool. */
    private VolumeBackend open(PoolItem pool) {
        return switch (pool.getDriver()) {
            case "" -> new DirectoryBackend(directory.resolve("data"), false, node, programs);
            case "shared" ->
                new DirectoryBackend(Path.of(pool.getSource(), "covey-" + pool.getId()), false, node, programs);
            case "directory", "btrfs" ->
                new DirectoryBackend(
                        Path.of(pool.getSource(), "covey-" + node),
                        pool.getDriver().equals("btrfs"),
                        node,
                        programs);
            case "lvmThin" -> new LvmThinBackend(pool.getSource(), node, programs);
            case "zfs" -> new ZfsBackend(pool.getSource(), node, programs);
            default ->
                throw new ProblemException(new Problem.Failed(
                        "unknown_driver",
                        "This worker does not know the pool driver '%s'. Upgrade it.".formatted(pool.getDriver())));
        };
    }

    /** Returns the file or block device of a volume, to read it or to give it to a guest. */
    public Path path(VolumeItem volume) {
        return backend(volume).path(volume.getCopy());
    }

    /** The same for the agent's own writes. The next replication compares the entire volume. */
    public Path pathToOverwrite(VolumeItem volume) throws IOException {
        changes(volume).forget();
        return path(volume);
    }

    /** Returns the tracker of a volume's changes. */
    public ChangeTracker changes(VolumeItem volume) {
        return trackers.computeIfAbsent(
                volume.getCopy(),
                copy -> new ChangeTracker(path(volume), records(copy).version(), newVersion()));
    }

    String newVersion() {
        return HexFormat.of().formatHex(ids.secret(16));
    }

    /**
     * Returns a cursor for a volume's changes from now on, which the caller must close.
     *
     * @throws UnknownChangesException if this worker cannot see the writes of the guest that has the volume open
     */
    public ChangeTracker.Cursor follow(VolumeItem volume) throws IOException {
        try (Locks _ = lock(List.of(volume))) {
            requireReady(volume);
            ChangeTracker tracker = changes(volume);
            if (!tracker.isLogging()) {
                beginTracking(volume, tracker);
            }
            return tracker.cursor();
        }
    }

    private void beginTracking(VolumeItem volume, ChangeTracker tracker) throws IOException {
        Optional<VolumeUser> user = userOf(volume);
        if (user.isEmpty()) {
            tracker.closed();
            return;
        }
        tracker.forget();
        user.get().logWrites(volume);
        if (!tracker.isLogging() && isOpen(volume)) {
            throw new UnknownChangesException();
        }
    }

    /** Has the guests pass on what this worker caches of a volume. See {@link VolumeUser#flush}. */
    void flush(VolumeItem volume, long now) throws IOException {
        for (VolumeUser user : users) {
            user.flush(volume, now);
        }
    }

    /** Returns the pause for the volumes of one guest, or of containers that share some. It takes their locks. */
    public WritePause pauseOf(List<VolumeItem> volumes) {
        return round -> {
            try (Locks _ = lock(volumes)) {
                Map<VolumeUser, List<VolumeItem>> open = byUser(volumes);
                if (open.size() > 1) {
                    throw new IOException("Another instance has not closed one of the volumes yet.");
                }
                if (open.isEmpty()) {
                    round.copy();
                }
                for (Map.Entry<VolumeUser, List<VolumeItem>> each : open.entrySet()) {
                    each.getKey().pauseWrites(each.getValue(), round);
                }
            }
        };
    }

    private Map<VolumeUser, List<VolumeItem>> byUser(List<VolumeItem> volumes) throws IOException {
        Map<VolumeUser, List<VolumeItem>> open = new LinkedHashMap<>();
        for (VolumeItem volume : volumes) {
            userOf(volume)
                    .ifPresent(user ->
                            open.computeIfAbsent(user, _ -> new ArrayList<>()).add(volume));
        }
        return open;
    }

    VolumeRecords records(String copy) {
        return new VolumeRecords(directory.resolve("records").resolve(copy));
    }

    /** Returns the UEFI variables that are kept with a volume. */
    public FirmwareVariables firmware(VolumeItem volume) {
        return new FirmwareVariables(
                isShared(volume)
                        ? Path.of(path(volume) + ".uefi")
                        : records(volume.getCopy()).firmwareVariables());
    }

    /**
     * Returns where to keep the own files of the container with this id, if a failover has left this copy behind and
     * they are not there yet. The file is deleted with the copy.
     */
    public Optional<Path> unsavedContainerFiles(VolumeItem used, String instance) {
        VolumeRecords records = records(used.getCopy());
        boolean superseded = records.identity().getCopiesList().stream()
                .anyMatch(entry -> entry.getRole() == VolumeCopy.Role.SUPERSEDED
                        && entry.getVolume().equals(used.getId()));
        return Optional.of(records.containerFiles().resolve(instance + ".tar"))
                .filter(file -> superseded && !Files.exists(file));
    }

    /** Returns the directory at which a volume is mounted for a moment. */
    Path mountPoint(String volume) {
        return mountPoints().resolve(volume);
    }

    Path mountPoints() {
        return directory.resolve("mounts");
    }

    /** Waits for the locks of these volumes. They are reentrant. */
    public Locks lock(List<VolumeItem> volumes) {
        List<ReentrantLock> held = volumes.stream()
                .map(VolumeItem::getCopy)
                .sorted()
                .map(this::lockOf)
                .toList();
        held.forEach(ReentrantLock::lock);
        return () -> held.forEach(ReentrantLock::unlock);
    }

    private ReentrantLock lockOf(String copy) {
        return locks.computeIfAbsent(copy, _ -> new ReentrantLock());
    }

    /** Returns whether a volume exists here with at least its assigned size. */
    public boolean isReady(VolumeItem volume) {
        return readyBytes.getOrDefault(volume.getCopy(), -1L) >= volume.getSize();
    }

    /** Returns whether somebody holds a volume's lock, for example to take a snapshot. */
    public boolean isBusy(VolumeItem volume) {
        return lockOf(volume.getCopy()).isLocked();
    }

    /** Returns why preparing a volume last failed, unless the volume has changed since. */
    public Optional<String> failure(VolumeItem volume) {
        return Optional.ofNullable(failures.get(volume.getCopy()))
                .filter(failure -> failure.generation() >= volume.getGeneration())
                .map(Failure::why);
    }

    /** Returns whether an instance has a volume open. */
    public boolean isOpen(VolumeItem volume) throws IOException {
        return userOf(volume).isPresent();
    }

    private Optional<VolumeUser> userOf(VolumeItem volume) throws IOException {
        for (VolumeUser user : users) {
            if (user.hasOpen(volume)) {
                return Optional.of(user);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns why an instance that does not have these volumes open cannot open them yet.
     *
     * @throws InstanceException if one of them has failed
     */
    public Optional<String> whyNotReady(List<VolumeItem> volumes) throws InstanceException {
        return whyNotReady(volumes, Set.of());
    }

    /** The same for a container, given the ids of the volumes that it may share with those that have them open. */
    public Optional<String> whyNotReady(List<VolumeItem> volumes, Set<String> shared) throws InstanceException {
        for (VolumeItem volume : volumes) {
            Optional<String> failure = failure(volume);
            if (failure.isPresent()) {
                throw new InstanceException("Volume '%s': %s".formatted(volume.getName(), failure.get()));
            }
            if (!volume.getHold().isEmpty()) {
                return Optional.of(volume.getHold());
            }
            // Once it has data, the masters must know that it exists, or they could create it anew.
            boolean known = !volume.getCreate() || volume.getEphemeral();
            if (!known || !isReady(volume) || isBusy(volume)) {
                return Optional.of("Waiting for volume '%s'.".formatted(volume.getName()));
            }
            try {
                if (!shared.contains(volume.getId()) && isOpen(volume)) {
                    return Optional.of(
                            "Waiting for another instance to close volume '%s'.".formatted(volume.getName()));
                }
            } catch (IOException e) {
                throw new InstanceException(e);
            }
        }
        return Optional.empty();
    }

    /**
     * Creates or grows a volume and finishes interrupted work on it. The outcome is available from {@link #isReady} and
     * {@link #failure}.
     *
     * @param images provides its initial content; the volume stays unready during the download
     */
    void prepare(VolumeItem volume, ImageFetcher images) {
        String copy = volume.getCopy();
        try (Locks _ = lock(List.of(volume))) {
            VolumeBackend backend = backend(volume);
            records(copy).rememberPool(volume.getPool());
            updates.distribute();
            if (volume.getPool().getId().isEmpty()) {
                backend.inspect(true);
            }
            if (backend.exists(copy) || create(volume, images)) {
                records(copy).requireComplete(backend.path(copy));
                changes(volume).grow(() -> backend.grow(copy, volume.getSize()));
                records(copy).rememberSize(DiskFiles.size(backend.path(copy)));
                finishPending(volume);
                if (!readyBytes.containsKey(copy)) {
                    records(copy).discardJournal();
                    DurableFiles.delete(records(copy).spool());
                    deleteTemporarySnapshots(backend, copy);
                }
                readyBytes.put(copy, DiskFiles.size(backend.path(copy)));
            }
            failures.remove(copy);
        } catch (IOException | InstanceException | ProblemException e) {
            failures.put(copy, new Failure(volume.getGeneration(), TaskException.reason(e)));
        }
    }

    private static void deleteTemporarySnapshots(VolumeBackend backend, String copy) throws IOException {
        for (String id : backend.snapshots(copy)) {
            if (id.startsWith(TEMPORARY)) {
                backend.deleteSnapshot(copy, id);
            }
        }
    }

    private boolean create(VolumeItem volume, ImageFetcher images) throws IOException, InstanceException {
        if (!volume.getCreate()) {
            throw new IOException(
                    "Its data is missing from %s. Covey never replaces it with an empty disk.".formatted(path(volume)));
        }
        records(volume.getCopy()).dated(0);
        records(volume.getCopy()).rememberSize(0);
        changes(volume).forget();
        if (volume.getImage().isEmpty()) {
            backend(volume).create(volume.getCopy(), volume.getSize(), _ -> {});
            return true;
        }
        Optional<Path> image = images.get(volume.getImage(), volume.getImageLength());
        if (image.isPresent()) {
            DiskImages converter = new DiskImages(programs);
            long needed = converter.diskBytes(image.get(), volume.getLayout());
            if (needed > volume.getSize() && volume.getSize() > 0) {
                throw new IOException("Its image needs %d MiB, but it has %d MiB. Make it larger."
                        .formatted(Math.ceilDiv(needed, 1 << 20), volume.getSize() >> 20));
            }
            backend(volume)
                    .create(
                            volume.getCopy(),
                            Math.max(needed, volume.getSize()),
                            disk -> converter.write(image.get(), volume.getLayout(), disk));
        }
        return image.isPresent();
    }

    /** Deletes a copy with its snapshots. One in a shared pool is only forgotten, unless ordered. */
    void delete(String copy, boolean ordered) throws IOException {
        try (Locks _ = lock(List.of(VolumeItem.newBuilder().setCopy(copy).build()))) {
            readyBytes.remove(copy);
            failures.remove(copy);
            ChangeTracker tracker = trackers.remove(copy);
            if (tracker != null) {
                tracker.forget();
            }
            Optional<PoolItem> pool = records(copy).pool();
            if (pool.isPresent() && (ordered || !pool.get().getDriver().equals("shared"))) {
                backend(pool.get()).delete(copy);
            }
            records(copy).delete();
        }
        locks.remove(copy);
    }

    /** Takes a snapshot of one instance's volumes, all at the same moment, even while it runs. */
    public void snapshot(List<VolumeItem> volumes, String id) throws IOException {
        snapshot(volumes, id, SnapshotMoment.ALONE);
    }

    private void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException {
        try (Locks _ = lock(volumes)) {
            requireRoomForCopies(volumes);
            Map<VolumeUser, List<VolumeItem>> open = byUser(volumes);
            for (VolumeItem volume : volumes) {
                backend(volume).deleteSnapshot(volume.getCopy(), id);
                if (!id.startsWith(TEMPORARY)) {
                    records(volume.getCopy()).beginSnapshot(id);
                }
                if (open.values().stream().noneMatch(some -> some.contains(volume))) {
                    snapshotQuiet(volume, id);
                }
            }
            if (open.isEmpty()) {
                moment.around(() -> {});
            }
            for (Map.Entry<VolumeUser, List<VolumeItem>> each : open.entrySet()) {
                each.getKey().snapshot(each.getValue(), id, moment);
            }
            for (VolumeItem volume : volumes) {
                DiskFiles.sync(backend(volume).snapshotPath(volume.getCopy(), id));
                records(volume.getCopy()).endSnapshot();
            }
        } catch (IOException e) {
            new TemporarySnapshot(this, volumes, id).close();
            throw e;
        }
    }

    /** Volumes are sparse, so a snapshot that filled their disk would fail the writes of all guests on it. */
    private void requireRoomForCopies(List<VolumeItem> volumes) throws IOException {
        Map<PoolItem, Long> needed = new HashMap<>();
        for (VolumeItem volume : volumes) {
            requireReady(volume);
            if (!backend(volume).hasInstantSnapshots()) {
                long bytes = needed.merge(volume.getPool(), DiskFiles.dataBytes(path(volume)), Long::sum);
                if (!DiskReserve.hasRoom(path(volume), bytes)) {
                    throw new IOException("The pool of volume '%s' lacks the %d MiB for a snapshot. Free space there."
                            .formatted(volume.getName(), bytes >> 20));
                }
            }
        }
    }

    /** Like {@link #snapshot}, for a backup, a clone or a replica. The caller must close it. */
    public TemporarySnapshot temporarySnapshot(List<VolumeItem> volumes, SnapshotMoment moment) throws IOException {
        String id = TEMPORARY + HexFormat.of().formatHex(ids.secret(4));
        try (Locks _ = lock(volumes)) {
            requireSameSizes(volumes);
            snapshot(volumes, id, moment);
        }
        return new TemporarySnapshot(this, volumes, id);
    }

    /** Throws if a file system no longer fits into a copy with the size that the caller knows. Needs the locks. */
    public void requireSameSizes(List<VolumeItem> volumes) throws IOException {
        for (VolumeItem volume : volumes) {
            if (volume.getGrows() && DiskFiles.size(path(volume)) > volume.getSize()) {
                throw new IOException("Volume '%s' has grown meanwhile. Try again.".formatted(volume.getName()));
            }
        }
    }

    /**
     * Takes a snapshot of a volume that nothing writes to. Without instant snapshots, a second call copies only what
     * has changed since the first.
     */
    public void snapshotQuiet(VolumeItem volume, String id) throws IOException {
        VolumeBackend backend = backend(volume);
        if (backend.hasInstantSnapshots()) {
            backend.snapshot(volume.getCopy(), id);
        } else {
            DiskFiles.copy(path(volume), emptySnapshot(volume, id));
        }
    }

    /** Creates the file for a snapshot that the caller fills, in a pool without instant ones. */
    public Path emptySnapshot(VolumeItem volume, String id) throws IOException {
        Path file = backend(volume).snapshotPath(volume.getCopy(), id);
        DiskFiles.extend(file, DiskFiles.size(path(volume)));
        return file;
    }

    /** Returns closed volumes to a snapshot's data, all or none. Their sizes and all their snapshots stay. */
    void rollBack(List<VolumeItem> volumes, String id) throws IOException {
        try (Locks _ = lock(volumes)) {
            for (VolumeItem volume : volumes) {
                requireReady(volume);
                if (isOpen(volume)) {
                    throw new IOException("An instance has the volume open. Stop it first.");
                }
                if (!backend(volume).snapshots(volume.getCopy()).contains(id)) {
                    throw new IOException("The snapshot's data is missing on this worker.");
                }
            }
            apply(volumes, () -> updates.commitRollback(copies(volumes), id));
        }
    }

    /**
     * Applies the incoming journals of replicas, all or none. The caller holds their locks. If this fails, the replicas
     * are unready until the reconciler has finished the work.
     *
     * @param dataMillis the cluster time of the new data
     */
    void applyUpdate(List<VolumeItem> replicas, long dataMillis) throws IOException {
        apply(replicas, () -> updates.commit(copies(replicas), dataMillis));
    }

    private static List<String> copies(List<VolumeItem> volumes) {
        return volumes.stream().map(VolumeItem::getCopy).toList();
    }

    private void apply(List<VolumeItem> volumes, ChangeTracker.DiskWork commit) throws IOException {
        try {
            commit.run();
            updates.distribute();
            for (VolumeItem volume : volumes) {
                finishPending(volume);
            }
        } catch (IOException | ProblemException e) {
            copies(volumes).forEach(readyBytes::remove);
            throw new IOException(TaskException.reason(e), e);
        }
    }

    /** If this fails, the volume is unready until the reconciler has finished the work. */
    void finishPending(VolumeItem volume) throws IOException {
        try {
            if (records(volume.getCopy()).hasPendingWrites()) {
                changes(volume).forget();
            }
            records(volume.getCopy()).finishPending(backend(volume), volume.getCopy());
        } catch (IOException e) {
            readyBytes.remove(volume.getCopy());
            throw e;
        }
    }

    private void requireReady(VolumeItem volume) throws IOException {
        if (!isReady(volume)) {
            throw new IOException("Volume '%s' is not ready on this worker.".formatted(volume.getName()));
        }
    }
}
