package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.LoopWrites;
import dev.covey.agent.guests.watchdog.FreezeGuard;
import dev.covey.agent.platform.host.FileStatus;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.IdMappedMount;
import dev.covey.agent.platform.host.LoopDevices;
import dev.covey.agent.platform.host.MountedXfs;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.VolumeItem;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mounts volumes for containers. A blank volume gets an XFS file system, which can grow and be frozen while it is
 * mounted. Thread-safe.
 *
 * <p>A volume is mounted on the worker only while a container starts. Afterwards the container's own mount is the only
 * one, so the kernel closes the volume when the container ends. This works even if the watchdog kills the container
 * while the agent is down.
 */
public final class VolumeMounts implements VolumeUser {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeMounts.class);

    /** The label of a file system until it has all of its first files. An interrupted attempt begins again. */
    private static final String UNFINISHED = "covey-fill";

    /** Where {@code sb_fname} is in the superblock of XFS. */
    private static final int LABEL_OFFSET = 108;

    /** A failed unmount would keep the volume open after its container has ended. */
    private static final int UNMOUNT_ATTEMPTS = 3;

    private final VolumeStore store;
    private final HostPrograms programs;
    private final TaskRunner tasks;
    private final LoopWrites writes;
    private final ContainerMountFinder containers = new ContainerMountFinder();

    /** Runs while volumes are mounted. */
    @FunctionalInterface
    public interface MountedWork {
        /** Does the work. */
        void run() throws IOException;
    }

    /** Creates the mounts of a store's volumes. */
    public VolumeMounts(VolumeStore store, HostPrograms programs, TaskRunner tasks) {
        this.tasks = tasks;
        this.writes = new LoopWrites(programs, tasks::executeHeavy);
        this.store = store;
        this.programs = programs.forStorage();
    }

    /** Returns the directory to bind into a container. It is empty except in {@link #whileMounted}. */
    public Path mountPoint(VolumeItem volume) throws IOException {
        SecretFile.ensurePrivateDirectory(store.mountPoints());
        return DurableFiles.createDirectories(store.mountPoint(volume.getId()));
    }

    /** Thaws and unmounts what an agent that died has left. */
    public void recover() {
        for (File directory :
                Objects.requireNonNullElse(store.mountPoints().toFile().listFiles(File::isDirectory), new File[0])) {
            try {
                if (isMounted(directory.toPath())) {
                    try {
                        var _ = thaw(directory.toPath());
                    } finally {
                        unmount(directory.toPath());
                    }
                }
            } catch (IOException e) {
                LOG.warn("cannot unmount {}: {}", directory, e.getMessage());
            }
        }
    }

    /** Mounts volumes and grows their file systems to the volumes' sizes, for the time of a task. */
    public void whileMounted(List<VolumeItem> volumes, MountedWork work) throws IOException {
        try (VolumeStore.Locks _ = store.lock(volumes)) {
            mountNext(volumes, true, work);
        }
    }

    /** Like {@link #whileMounted}, for a container with a user namespace. The ids on disk are those inside it. */
    public void whileMapped(List<VolumeItem> volumes, MountedWork work) throws IOException {
        whileMounted(volumes, () -> {
            for (VolumeItem volume : volumes) {
                List<String> command = IdMappedMount.command(mountPoint(volume).toString());
                programs.output(onHost(command.toArray(String[]::new)));
            }
            work.run();
        });
    }

    private void mountNext(List<VolumeItem> volumes, boolean resizes, MountedWork work) throws IOException {
        if (volumes.isEmpty()) {
            work.run();
            return;
        }
        VolumeItem volume = volumes.getFirst();
        if (isNew(volume)) {
            format(volume, "");
        }
        Optional<LoopWrites.DeviceLog> log = store.changes(volume).isNeeded() ? openLog() : Optional.empty();
        if (log.isEmpty()) {
            store.changes(volume).forget();
        }
        try {
            String device = mountLogged(volume, log);
            if (resizes) {
                resize(volume, device);
            }
            mountNext(volumes.subList(1, volumes.size()), resizes, work);
        } finally {
            unmount(mountPoint(volume));
        }
    }

    private void resize(VolumeItem volume, String device) throws IOException {
        programs.output("losetup", "--set-capacity", device);
        if (VolumeStore.isShared(volume)) {
            programs.output("losetup", "--direct-io=on", device);
        }
        programs.output(onHost("xfs_growfs", "-d", mountPoint(volume).toString()));
        limit(volume);
    }

    private void unmount(Path directory) throws IOException {
        String said = "";
        for (int attempts = 0; isMounted(directory); attempts++) {
            if (attempts == UNMOUNT_ATTEMPTS) {
                throw new IOException(
                        "%s is still mounted. %s".formatted(directory, said).strip());
            }
            try {
                programs.output(onHost("umount", directory.toString()));
            } catch (IOException e) {
                said = TaskException.reason(e);
            }
        }
    }

    private static boolean isMounted(Path directory) throws IOException {
        Path seen = asOnHost(directory);
        String parent = FileStatus.of(Objects.requireNonNull(seen.getParent())).device();
        try {
            return !FileStatus.of(seen).device().equals(parent);
        } catch (IOException _) {
            return true; // a file system that has shut down after an error answers nothing
        }
    }

    /** Returns the path at which this process sees a mount point of the host. */
    private static Path asOnHost(Path directory) throws IOException {
        Path parent = Objects.requireNonNull(directory.getParent()).toRealPath();
        return Path.of((isConfined() ? "/proc/1/root" : "") + parent).resolve(directory.getFileName());
    }

    private static MountedXfs open(Path directory) throws IOException {
        Path seen = asOnHost(directory);
        return new MountedXfs(seen, FileStatus.of(seen).device());
    }

    /** A new mount has no limit, and a file system that has grown has a higher one. */
    private void limit(VolumeItem volume) {
        try (MountedXfs files = open(mountPoint(volume))) {
            files.limit(
                    store.space().limits().getOrDefault(volume.getCopy(), VolumeSpaceMonitor.assignedLimit(volume)));
            files.space().ifPresent(space -> store.space().atMount().put(volume.getCopy(), space));
        } catch (IOException e) {
            LOG.warn("cannot limit volume {} before its container starts: {}", volume.getName(), e.getMessage());
        }
    }

    /** Returns the loop device. The tracker must not ask the log before that is known. */
    private String mountLogged(VolumeItem volume, Optional<LoopWrites.DeviceLog> log) throws IOException {
        ChangeTracker tracker = store.changes(volume);
        synchronized (tracker) {
            if (log.isPresent()) {
                tracker.opened(log.get());
            }
            mount(volume);
            String device =
                    loopDevice(volume).orElseThrow(() -> new IOException("The volume's loop device is missing."));
            log.ifPresent(opened -> opened.narrowTo(device));
            return device;
        }
    }

    LoopWrites writes() {
        return writes;
    }

    private Optional<LoopWrites.DeviceLog> openLog() {
        try {
            return Optional.of(writes.open());
        } catch (IOException e) {
            LOG.warn("cannot track the writes to volumes, so each copy reads all data: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Gives a volume that {@link #isNew} a file system with the content of a tar file. */
    public void fill(VolumeItem volume, Path archive) throws IOException {
        fill(volume, out -> Files.copy(archive, out));
    }

    /**
     * The same for a tar archive that is written on demand. The volume stays new unless that ends without an exception.
     */
    public void fill(VolumeItem volume, TarPipes.ArchiveWriter archive) throws IOException {
        try (VolumeStore.Locks _ = store.lock(List.of(volume))) {
            if (isNew(volume)) {
                overwrite(volume, archive);
            }
        }
    }

    /** Gives a volume that no container has had the content of an archive, whatever an earlier attempt has written. */
    public void overwrite(VolumeItem volume, TarPipes.ArchiveWriter archive) throws IOException {
        try (VolumeStore.Locks _ = store.lock(List.of(volume))) {
            String directory = mountPoint(volume).toString();
            format(volume, UNFINISHED);
            mount(volume);
            try {
                tar().extract(directory, archive);
                programs.output(onHost("xfs_io", "-c", "syncfs", "-c", "label -c", directory));
            } finally {
                unmount(mountPoint(volume));
            }
            if (isNew(volume)) {
                throw new IOException("Cannot mark volume '%s' as filled.".formatted(volume.getName()));
            }
        }
    }

    /** Returns the means to copy files in the host's mount namespace, where volumes are mounted. */
    public TarPipes tar() {
        return new TarPipes(programs, store.mountPoints(), VolumeMounts::onHost);
    }

    /** The root directory is open to all, because many images do not run as root. */
    private void format(VolumeItem volume, String label) throws IOException {
        SupportedProgram.XFSPROGS.requireRecent(programs);
        Path prototype = Files.writeString(Path.of(mountPoint(volume) + ".prototype"), "boot\n0 0\nd--777 0 0\n$\n");
        Path marker = store.records(volume.getCopy()).formatting();
        try {
            SecretFile.write(marker, "");
            List<String> command =
                    new ArrayList<>(List.of("mkfs.xfs", "-qfK", "-L", label, "-p", prototype.toString()));
            command.addAll(portableOptions(programs.run("", "mkfs.xfs").text()));
            command.add(store.pathToOverwrite(volume).toString());
            programs.output(command.toArray(String[]::new));
            DurableFiles.delete(marker);
        } finally {
            Files.delete(prototype);
        }
    }

    /**
     * Turns off the features that Linux 5.15 lacks, so that every worker can mount a volume after a failover. A release
     * of mkfs.xfs refuses those that its usage does not list. Its own lts_5.15.conf is broken in 6.1.
     */
    static List<String> portableOptions(String usage) {
        return Stream.of(List.of("-i", "nrext64=0"), List.of("-i", "exchange=0"), List.of("-n", "parent=0"))
                .filter(option -> usage.contains(option.getLast() + "|1"))
                .flatMap(List::stream)
                .toList();
    }

    /** mount(8) reuses the loop device of a running container. A clone has its original's UUID. */
    private void mount(VolumeItem volume) throws IOException {
        programs.output(onHost(
                "mount",
                "-t",
                "xfs",
                "-o",
                "loop,nouuid,nodev,discard",
                store.path(volume).toString(),
                mountPoint(volume).toString()));
        if (!isMounted(mountPoint(volume))) {
            throw new IOException("mount has not mounted volume '%s'.".formatted(volume.getName()));
        }
    }

    /** Returns whether no container has had the volume yet. Throws if it holds something other than XFS. */
    public boolean isNew(VolumeItem volume) throws IOException {
        byte[] block = new byte[DiskFiles.BLOCK_BYTES];
        try (FileChannel channel = FileChannel.open(store.path(volume))) {
            DiskFiles.read(channel, 0, block);
        }
        // An interrupted mkfs.xfs leaves zeros at the start, but so do Btrfs, ZFS and RAID.
        if (Arrays.equals(block, DiskFiles.ZEROS)
                && (Files.exists(store.records(volume.getCopy()).formatting())
                        || DiskFiles.isBlank(store.path(volume)))) {
            return true;
        }
        if (!new String(block, 0, 4, StandardCharsets.ISO_8859_1).equals("XFSB")) {
            throw new IOException(
                    "A container can mount only a blank volume or one with XFS, but this one holds other data.");
        }
        return new String(block, LABEL_OFFSET, UNFINISHED.length(), StandardCharsets.ISO_8859_1).equals(UNFINISHED);
    }

    /** Under systemd the agent has a mount namespace of its own, which the engine cannot see. */
    private static boolean isConfined() {
        return System.getenv("INVOCATION_ID") != null && Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /** Returns a command that runs in the mount namespace which the engine sees. */
    public static String[] onHost(String... command) {
        return Stream.concat(
                        isConfined() ? Stream.of("nsenter", "--target=1", "--mount") : Stream.empty(),
                        Stream.of(command))
                .toArray(String[]::new);
    }

    private Optional<String> loopDevice(VolumeItem volume) throws IOException {
        return LoopDevices.of(store.path(volume));
    }

    @Override
    public boolean hasOpen(VolumeItem volume) throws IOException {
        return Files.exists(store.mountPoint(volume.getId()))
                && loopDevice(volume).isPresent();
    }

    @Override
    public void flush(VolumeItem volume, long now) throws IOException {
        Optional<MountedXfs> open = containers.openRecent(store.path(volume), now);
        if (open.isPresent()) {
            try (MountedXfs files = open.get()) {
                files.sync();
            }
        }
    }

    @Override
    public void logWrites(VolumeItem volume) throws IOException {
        Optional<String> device = loopDevice(volume);
        Optional<LoopWrites.DeviceLog> log = device.flatMap(_ -> openLog());
        if (log.isPresent()) {
            log.get().narrowTo(device.orElseThrow());
            store.changes(volume).opened(log.get());
        }
    }

    @Override
    public void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException {
        try (LiveSnapshot snapshot = new LiveSnapshot(store, volumes, id)) {
            snapshot.begin();
            afterRounds(volumes, snapshot::catchUp, () -> moment.around(() -> whileFrozen(volumes, snapshot::finish)));
        }
    }

    @Override
    public void pauseWrites(List<VolumeItem> volumes, WritePause.Round round) throws IOException {
        afterRounds(volumes, round, () -> whileFrozen(volumes, round::copy));
    }

    /** A freeze writes out the page cache while it blocks the guest, so the rounds before it empty the cache. */
    private void afterRounds(List<VolumeItem> volumes, WritePause.Round round, MountedWork freeze) throws IOException {
        mountNext(volumes, false, () -> {
            WritePause.Round.converge(() -> {
                for (VolumeItem volume : volumes) {
                    try (MountedXfs files = open(mountPoint(volume))) {
                        files.sync();
                    }
                }
                return round.copy();
            });
            freeze.run();
        });
    }

    /** The kernel's answer to the thaw proves both that the volume was frozen, and that it no longer is. */
    private void whileFrozen(List<VolumeItem> volumes, MountedWork work) throws IOException {
        List<String> unfrozen = new ArrayList<>();
        try (FreezeGuard guard =
                FreezeGuard.start(programs, fsfreeze("--freeze", volumes), fsfreeze("--unfreeze", volumes), tasks)) {
            try {
                work.run();
            } finally {
                unfrozen.addAll(thaw(volumes, guard));
            }
        }
        if (!unfrozen.isEmpty()) {
            throw new IOException(
                    "fsfreeze has not held back the writes to volume '%s'.".formatted(unfrozen.getFirst()));
        }
    }

    /** Returns the names of the volumes that were not frozen. */
    private List<String> thaw(List<VolumeItem> volumes, FreezeGuard guard) throws IOException {
        List<String> unfrozen = new ArrayList<>();
        for (VolumeItem volume : volumes) {
            try {
                if (!thaw(store.mountPoint(volume.getId()))) {
                    unfrozen.add(volume.getName());
                }
            } catch (IOException e) {
                guard.leaveThawing();
                throw new IOException("Cannot thaw volume '%s': %s".formatted(volume.getName(), e.getMessage()), e);
            }
        }
        return unfrozen;
    }

    private static boolean thaw(Path directory) throws IOException {
        try (MountedXfs files = open(directory)) {
            return files.thaw();
        }
    }

    private List<List<String>> fsfreeze(String option, List<VolumeItem> volumes) {
        return volumes.stream()
                .map(volume -> store.mountPoint(volume.getId()).toString())
                .map(directory -> List.of(onHost("fsfreeze", option, directory)))
                .toList();
    }
}
