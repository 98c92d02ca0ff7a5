package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.wire.v1.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps each copy, and each of its snapshots, as a logical volume in an LVM thin pool. All carry the flag "skip
 * activation": after a boot, the host sees none of them until Covey needs it.
 */
final class LvmThinBackend implements VolumeBackend {

    /** LVM would write copies of its metadata below /etc, which is read-only for Covey's unit. */
    private static final String NO_BACKUP = "backup { backup = 0 archive = 0 }";

    private static final String SNAPSHOT = "+";
    private static final String UNFINISHED = ".new";

    /** The device mapper has 127 characters for a group and a volume; a hyphen counts twice. */
    private static final int MAX_GROUP_LENGTH = 40;

    private final String group;
    private final String pool;
    private final String prefix;
    private final HostPrograms programs;

    /** A line of {@code lvs}. */
    private record LogicalVolume(String name, String type, long bytes, long extentBytes, boolean zeroes) {}

    /**
     * Uses a thin pool that the administrator has created.
     *
     * @param source {@code VG/THINPOOL}
     */
    LvmThinBackend(String source, String node, HostPrograms programs) {
        this.group = source.substring(0, source.indexOf('/'));
        this.pool = source.substring(source.indexOf('/') + 1);
        this.prefix = BlockDevices.prefix(node);
        this.programs = programs.forStorage();
    }

    @Override
    public void inspect(boolean create) throws IOException {
        if (group.replace("-", "--").length() > MAX_GROUP_LENGTH) {
            throw new IOException(
                    "The name of volume group %2$s is too long. The limit is %1$d characters, and a hyphen counts twice."
                            .formatted(MAX_GROUP_LENGTH, group));
        }
        LogicalVolume thinPool = Objects.requireNonNull(list("").get(pool));
        if (!thinPool.zeroes()) {
            throw new IOException(
                    "The thin pool does not zero new blocks, so a guest could read deleted data. Run 'lvchange --zero y %s'."
                            .formatted(qualified(pool)));
        }
        // A guest would write beyond the volume's size, where migrations and replicas don't look.
        if (VolumeSpec.ALIGNMENT % thinPool.extentBytes() != 0) {
            throw new IOException("Volume group %s has extents of %d KiB. Use one with extents of 4 MiB or less."
                    .formatted(group, thinPool.extentBytes() >> 10));
        }
        if (programs.output("lvm", "config", "--typeconfig", "full", "devices/scan_lvs")
                .contains("scan_lvs=1")) {
            throw new IOException("This worker would activate the volume groups inside guests' disks. Set"
                    + " 'scan_lvs = 0' in /etc/lvm/lvm.conf.");
        }
    }

    @Override
    public boolean exists(String copy) throws IOException {
        return activate(copy, prefix + copy);
    }

    private boolean activate(String copy, String name) throws IOException {
        if (!list(copy).containsKey(name)) {
            return false;
        }
        lvm("lvchange", "--activate=y", "--ignoreactivationskip", qualified(name));
        BlockDevices.await(device(name));
        return true;
    }

    /** A thin pool also stops when its metadata is full. */
    @Override
    public DiskSpace space() throws IOException {
        return space(pool);
    }

    @Override
    public long usedBytes(String copy) throws IOException {
        DiskSpace space = space(prefix + copy);
        return space.totalBytes() - space.freeBytes();
    }

    private DiskSpace space(String name) throws IOException {
        List<String> fields = lvm(
                        "lvs",
                        "--noheadings",
                        "--separator=\n",
                        "--units=b",
                        "--nosuffix",
                        "--options=lv_size,data_percent,metadata_percent",
                        qualified(name))
                .lines()
                .map(String::strip)
                .toList();
        long total = fields.stream()
                .filter(field -> field.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .sum();
        double percent = fields.stream()
                .filter(field -> field.matches("\\d{1,3}[.,]\\d+"))
                .mapToDouble(field -> Double.parseDouble(field.replace(',', '.')))
                .max()
                .orElse(0);
        return new DiskSpace((long) ((double) total * (1 - percent / 100)), total);
    }

    @Override
    public Path path(String copy) {
        return device(prefix + copy);
    }

    @Override
    public void create(String copy, long bytes, Content content) throws IOException {
        inspect(false);
        String unfinished = prefix + copy + UNFINISHED;
        remove(copy, unfinished::equals);
        try {
            lvm(
                    "lvcreate",
                    "--name=" + unfinished,
                    "--virtualsize=" + Math.ceilDiv(bytes, 1024) + "k",
                    "--thinpool=" + qualified(pool),
                    "--setactivationskip=y",
                    "--ignoreactivationskip");
            content.writeTo(BlockDevices.await(device(unfinished)));
            DiskFiles.sync(device(unfinished));
            lvm("lvrename", group, unfinished, prefix + copy);
        } catch (IOException e) {
            // If this fails as well, the next creation or the deletion removes it.
            programs.tryRun(command("lvremove", "--yes", qualified(unfinished)));
            throw e;
        }
        BlockDevices.await(path(copy));
    }

    @Override
    public void grow(String copy, long bytes) throws IOException {
        LogicalVolume present = list(copy).get(prefix + copy);
        if (present == null || present.bytes() < bytes) {
            lvm("lvextend", "--size=" + Math.ceilDiv(bytes, 1024) + "k", qualified(prefix + copy));
        }
    }

    @Override
    public boolean hasInstantSnapshots() {
        return true;
    }

    /** Normally runs one command, because the guest is paused meanwhile. */
    @Override
    public void snapshot(String copy, String id) throws IOException {
        DiskFiles.sync(path(copy));
        String[] create = command(
                "lvcreate",
                "--snapshot",
                "--name=" + snapshotName(copy, id),
                "--permission=r",
                "--setactivationskip=y",
                qualified(prefix + copy));
        if (!programs.tryRun(create)) {
            deleteSnapshot(copy, id);
            programs.output(create);
        }
    }

    @Override
    public Path snapshotPath(String copy, String id) throws IOException {
        Path device = device(snapshotName(copy, id));
        if (!Files.exists(device)) {
            activate(copy, snapshotName(copy, id));
        }
        return device;
    }

    @Override
    public List<String> snapshots(String copy) throws IOException {
        String start = snapshotName(copy, "");
        return list(copy).keySet().stream()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(start.length()))
                .toList();
    }

    @Override
    public void deleteSnapshot(String copy, String id) throws IOException {
        remove(copy, snapshotName(copy, id)::equals);
    }

    @Override
    public void delete(String copy) throws IOException {
        remove(
                copy,
                name -> name.equals(prefix + copy)
                        || name.equals(prefix + copy + UNFINISHED)
                        || name.startsWith(snapshotName(copy, "")));
    }

    /** LVM waits a few seconds for udev to close a device, and refuses one that stays open. */
    private void remove(String copy, Predicate<String> chosen) throws IOException {
        for (String name : list(copy).keySet().stream().filter(chosen).toList()) {
            lvm("lvremove", "--yes", qualified(name));
        }
    }

    /** Returns the thin pool and the volumes whose names begin as a copy's do, sorted by name. */
    private Map<String, LogicalVolume> list(String copy) throws IOException {
        String chosen = "lv_name=\"%s\"".formatted(pool);
        String output = lvm(
                "lvs",
                "--noheadings",
                "--binary",
                "--units=b",
                "--nosuffix",
                "--separator=:",
                "--options=lv_name,segtype,lv_size,vg_extent_size,zero",
                "--select=" + (copy.isEmpty() ? chosen : "%s || lv_name=~\"^%s%s\"".formatted(chosen, prefix, copy)),
                group);
        Map<String, LogicalVolume> found = new TreeMap<>();
        output.lines()
                .map(String::strip)
                .filter(line -> line.matches("\\S+:\\S+:\\d+:\\d+:\\S*")) // others are warnings
                .map(line -> line.split(":", -1))
                .map(fields -> new LogicalVolume(
                        fields[0],
                        fields[1],
                        Long.parseLong(fields[2]),
                        Long.parseLong(fields[3]),
                        fields[4].equals("1")))
                .forEach(volume -> found.put(volume.name(), volume));
        LogicalVolume thinPool = found.get(pool);
        if (thinPool == null || !thinPool.type().equals("thin-pool")) {
            throw new IOException("There is no thin pool %s.".formatted(qualified(pool)));
        }
        return found;
    }

    private String snapshotName(String copy, String id) {
        return prefix + copy + SNAPSHOT + id;
    }

    private String qualified(String name) {
        return group + "/" + name;
    }

    private Path device(String name) {
        return Path.of("/dev", group, name);
    }

    private String lvm(String subcommand, String... arguments) throws IOException {
        return programs.output(command(subcommand, arguments));
    }

    private static String[] command(String subcommand, String... arguments) {
        return Stream.concat(Stream.of("lvm", subcommand, "--config", NO_BACKUP), Stream.of(arguments))
                .toArray(String[]::new);
    }
}
