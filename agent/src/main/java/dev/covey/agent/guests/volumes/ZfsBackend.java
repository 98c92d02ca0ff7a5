package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Content;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps each copy as a sparse ZFS volume (zvol) below this node's child of a dataset, with ZFS's own snapshots. Unlike
 * LVM, ZFS does not wait for udev, so this class waits for each device symlink to appear or disappear.
 */
final class ZfsBackend implements VolumeBackend {

    /** The default since OpenZFS 2.2. The size of a zvol is a multiple of it. */
    private static final long BLOCK_BYTES = 16 << 10;

    /** ZFS has 255 characters for the whole name of a snapshot. */
    private static final int MAX_DATASET_LENGTH = 160;

    /**
     * A user property that marks a zvol whose content is still being written. A temporary name would not do: renaming a
     * zvol that udev has open can lose its symlink (openzfs/zfs issue 6729).
     */
    private static final String UNFINISHED = "dev.covey:unfinished";

    private static final Duration BUSY_INTERVAL = Duration.ofMillis(500);
    private static final int BUSY_ATTEMPTS = 10;

    private final String dataset;
    private final String parent;
    private final String prefix;
    private final HostPrograms programs;

    /** Uses a dataset that the administrator has created. */
    ZfsBackend(String dataset, String node, HostPrograms programs) {
        this.dataset = dataset;
        this.parent = dataset + "/" + BlockDevices.prefix(node) + "disks";
        this.prefix = parent + "/";
        this.programs = programs.forStorage();
    }

    @Override
    public void inspect(boolean create) throws IOException {
        if (dataset.length() > MAX_DATASET_LENGTH) {
            throw new IOException("The dataset's name is too long: it has %2$d characters, and the limit is %1$d."
                    .formatted(MAX_DATASET_LENGTH, dataset.length()));
        }
        if (!property("type", dataset).equals("filesystem")) {
            throw new IOException("%s is not a ZFS file system.".formatted(dataset));
        }
        if (property("readonly", dataset).equals("on")) {
            throw new IOException("%s is read-only.".formatted(dataset));
        }
        if (programs.find("lvm").isPresent() && !lvmIgnoresZvols()) {
            throw new IOException("This worker would activate the LVM volume groups inside guests' disks. Set"
                    + " 'global_filter = [\"r|/dev/zd.*|\"]' in the section 'devices' of"
                    + " /etc/lvm/lvm.conf.");
        }
        if (create && !children("filesystem", dataset).contains(parent)) {
            // volmode=dev hides a guest's partitions from the host. The zvols inherit it: setting
            // it on a new zvol makes ZFS remove the device and add it again.
            programs.output(
                    "zfs", "create", "-o", "mountpoint=none", "-o", "volmode=dev", "-o", "snapdev=visible", parent);
        }
    }

    /** Accepts a filter that rejects zvols, as that of Proxmox VE does, or all unlisted devices. */
    private boolean lvmIgnoresZvols() throws IOException {
        String filter = programs.output("lvm", "config", "--typeconfig", "full", "devices/global_filter");
        return Pattern.compile("\"r.(\\^?/dev/zd|\\.\\*.\")").matcher(filter).find()
                || Files.exists(Path.of("/etc/lvm/devices/system.devices"));
    }

    @Override
    public boolean exists(String copy) throws IOException {
        if (!volumes().contains(prefix + copy) || isUnfinished(prefix + copy)) {
            return false;
        }
        BlockDevices.await(path(copy));
        return true;
    }

    private boolean isUnfinished(String name) throws IOException {
        return property(UNFINISHED, name).equals("yes");
    }

    @Override
    public DiskSpace space() throws IOException {
        long[] bytes = programs.output("zfs", "get", "-Hp", "-o", "value", "used,available", dataset)
                .lines()
                .mapToLong(Long::parseLong)
                .toArray();
        return new DiskSpace(bytes[1], bytes[0] + bytes[1]);
    }

    @Override
    public long usedBytes(String copy) throws IOException {
        return Long.parseLong(programs.output("zfs", "get", "-Hp", "-o", "value", "logicalreferenced", prefix + copy));
    }

    @Override
    public Path path(String copy) {
        return device(prefix + copy);
    }

    @Override
    public void create(String copy, long bytes, Content content) throws IOException {
        if (exists(copy)) {
            throw new FileAlreadyExistsException(path(copy).toString());
        }
        delete(copy);
        programs.output(
                "zfs",
                "create",
                "-s",
                "-V",
                rounded(bytes),
                "-b",
                String.valueOf(BLOCK_BYTES),
                "-o",
                UNFINISHED + "=yes",
                prefix + copy);
        try {
            content.writeTo(BlockDevices.await(path(copy)));
            DiskFiles.sync(path(copy));
        } catch (IOException e) {
            try {
                delete(copy);
            } catch (IOException stuck) {
                e.addSuppressed(stuck); // the next creation or the deletion removes it
            }
            throw e;
        }
        programs.output("zfs", "inherit", UNFINISHED, prefix + copy);
    }

    @Override
    public void grow(String copy, long bytes) throws IOException {
        if (DiskFiles.size(path(copy)) < bytes) {
            programs.output("zfs", "set", "volsize=" + rounded(bytes), prefix + copy);
        }
    }

    @Override
    public boolean hasInstantSnapshots() {
        return true;
    }

    @Override
    public void snapshot(String copy, String id) throws IOException {
        // ZFS does not see what is still in the page cache of the device.
        DiskFiles.sync(path(copy));
        if (!programs.tryRun("zfs", "snapshot", snapshotName(copy, id))) {
            deleteSnapshot(copy, id);
            programs.output("zfs", "snapshot", snapshotName(copy, id));
        }
    }

    @Override
    public Path snapshotPath(String copy, String id) throws IOException {
        Path device = device(snapshotName(copy, id));
        return snapshots(copy).contains(id) ? BlockDevices.await(device) : device;
    }

    @Override
    public List<String> snapshots(String copy) throws IOException {
        if (!volumes().contains(prefix + copy)) {
            return List.of();
        }
        String start = snapshotName(copy, "");
        return children("snapshot", prefix + copy).stream()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(start.length()))
                .sorted()
                .toList();
    }

    @Override
    public void deleteSnapshot(String copy, String id) throws IOException {
        if (snapshots(copy).contains(id)) {
            whenIdle("zfs", "destroy", snapshotName(copy, id));
            BlockDevices.awaitRemoval(device(snapshotName(copy, id)));
        }
    }

    @Override
    public void delete(String copy) throws IOException {
        if (volumes().contains(prefix + copy)) {
            whenIdle("zfs", "destroy", "-r", prefix + copy);
        }
        BlockDevices.awaitRemoval(path(copy));
    }

    /** udev opens a device for a moment after each writer, and ZFS then calls it busy. */
    private void whenIdle(String... command) throws IOException {
        for (int attempt = 1; attempt < BUSY_ATTEMPTS; attempt++) {
            if (programs.tryRun(command)) {
                return;
            }
            TaskRunner.pause(BUSY_INTERVAL);
        }
        programs.output(command);
    }

    /** Throws if the dataset is unavailable, for example because its pool is not imported. */
    private List<String> volumes() throws IOException {
        return children("volume", parent);
    }

    private List<String> children(String type, String name) throws IOException {
        return programs.output("zfs", "list", "-H", "-o", "name", "-t", type, "-d", "1", name)
                .lines()
                .toList();
    }

    private String property(String property, String name) throws IOException {
        return programs.output("zfs", "get", "-H", "-o", "value", property, name);
    }

    private String snapshotName(String copy, String id) {
        return prefix + copy + "@" + id;
    }

    private static String rounded(long bytes) {
        return String.valueOf(Math.ceilDiv(bytes, BLOCK_BYTES) * BLOCK_BYTES);
    }

    private static Path device(String name) {
        return Path.of("/dev/zvol", name);
    }
}
