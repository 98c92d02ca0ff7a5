package dev.covey.simulation.worker;

import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The data on one machine's disk, which outlives its agent and its power: the copies of volumes, and the own disks of
 * containers. As in a real engine, the directory of an image's VOLUME passes to the instance's next container, fills a
 * blank volume that is mounted there, and is deleted with the instance. For one thread.
 */
public final class SimulatedVolumes {
    private static final String ROOT = "/";

    private final String machine;
    private final DataLossDetector detector;
    private final SimulatedImages images;
    private final Map<String, DiskCopy> copies = new TreeMap<>();

    /** By instance and path. */
    private final Map<String, Map<String, DiskCopy>> ownDisks = new HashMap<>();

    private final Map<String, List<DiskCopy>> openedBy = new HashMap<>();
    private boolean replaced;
    private boolean forgetsOwnDisks;

    /** Creates a disk without volumes. */
    public SimulatedVolumes(String machine, DataLossDetector detector, SimulatedImages images) {
        this.machine = machine;
        this.detector = detector;
        this.images = images;
    }

    /** Leaves volumes to {@link SimulatedHypervisor} from now on. */
    void replaceByHypervisor() {
        replaced = true;
    }

    boolean isReplaced() {
        return replaced;
    }

    /** Has each start of a container delete its own disk, which must never happen. */
    public void forgetOwnDisks() {
        forgetsOwnDisks = true;
    }

    Optional<DiskCopy> get(String copy) {
        return Optional.ofNullable(copies.get(copy));
    }

    DiskCopy create(VolumeItem volume) {
        return copies.computeIfAbsent(volume.getCopy(), name -> blank(DiskCopy.Use.VOLUME, volume.getId(), name));
    }

    private DiskCopy blank(DiskCopy.Use use, String owner, String name) {
        return detector.create(new DiskCopy.Place(use, machine, owner, name));
    }

    void delete(String name) {
        Optional.ofNullable(copies.remove(name)).ifPresent(copy -> {
            detector.erase(copy);
            copy.snapshots.values().forEach(detector::erase);
        });
    }

    /** Takes over a copy from a migration's source, with its snapshots. */
    void receive(VolumeItem volume, DiskCopy source) {
        DiskCopy copy = create(volume);
        copy.copyFrom(source, false);
        source.snapshots.forEach((id, snapshot) -> takeSnapshot(copy, id, snapshot.writes()));
    }

    void takeSnapshot(DiskCopy copy, String id, Writes writes) {
        copy.snapshots
                .computeIfAbsent(id, _ -> blank(DiskCopy.Use.SNAPSHOT, copy.place.owner(), id))
                .overwrite(writes);
    }

    void deleteSnapshot(DiskCopy copy, String id) {
        Optional.ofNullable(copy.snapshots.remove(id)).ifPresent(detector::erase);
    }

    void rollBack(DiskCopy copy, String id) {
        detector.overwrite(
                copy, Objects.requireNonNull(copy.snapshots.get(id), id).writes());
    }

    List<VolumeCopy> records() {
        return copies.values().stream()
                .flatMap(copy -> copy.record.getCopiesList().stream())
                .toList();
    }

    /** Returns why an instance cannot start, by the rules of the real store of volumes. */
    Optional<String> whyNotReady(InstanceItem instance) {
        return instance.getVolumesList().stream()
                .filter(volume -> !replaced
                        && (!volume.getHold().isEmpty() || volume.getCreate() || !copies.containsKey(volume.getCopy())))
                .findFirst()
                .map(volume -> "Waiting for volume '%s'.".formatted(volume.getName()));
    }

    boolean crashes(InstanceItem instance) {
        return images.of(instance).crashes();
    }

    /** Returns the VOLUMEs of a container's image at which no volume is mounted. */
    List<String> declaredPaths(InstanceItem container) {
        return images.of(container).volumes().stream()
                .filter(path -> container.getVolumesList().stream()
                        .noneMatch(volume -> volume.getPath().equals(path)))
                .toList();
    }

    /** Lets a container that starts write to its volumes, and to the paths of its own disk where it keeps data. */
    void open(InstanceItem instance) {
        if (forgetsOwnDisks) {
            deleteOwnDisk(instance.getId());
        }
        Map<String, DiskCopy> own = ownDisk(instance.getId());
        Map<String, DiskCopy> byPath = new TreeMap<>();
        for (VolumeItem volume : instance.getVolumesList()) {
            get(volume.getCopy())
                    .filter(_ -> !replaced && !volume.getReadOnly())
                    .ifPresent(copy -> {
                        DiskCopy below = own.get(volume.getPath());
                        if (below != null && copy.writes().counts().isEmpty()) {
                            copy.overwrite(below.writes());
                        }
                        byPath.put(volume.getPath(), copy);
                    });
        }
        Stream.concat(Stream.of(ROOT), declaredPaths(instance).stream())
                .filter(path -> detector.keeps(instance.getId(), path))
                .forEach(path -> byPath.put(path, ownPath(instance.getId(), path)));
        if (!crashes(instance)) {
            byPath.forEach((path, copy) -> detector.open(instance.getId(), path, copy));
            openedBy.put(instance.getId(), List.copyOf(byPath.values()));
        }
    }

    void close(String instance) {
        openedBy.getOrDefault(instance, List.of()).forEach(copy -> copy.close(instance));
        openedBy.remove(instance);
    }

    private Map<String, DiskCopy> ownDisk(String instance) {
        return ownDisks.computeIfAbsent(instance, _ -> new TreeMap<>());
    }

    private DiskCopy ownPath(String instance, String path) {
        return ownDisk(instance).computeIfAbsent(path, _ -> blank(DiskCopy.Use.OWN_DISK, instance, path));
    }

    /** Copies an instance's own disk to the target of its migration. */
    void sendOwnDisk(String instance, SimulatedVolumes target) {
        ownDisk(instance).forEach((path, copy) -> target.ownPath(instance, path).overwrite(copy.writes()));
    }

    /** Deletes the root of an instance that gets another image. */
    void replaceRoot(String instance) {
        Optional.ofNullable(ownDisk(instance).remove(ROOT)).ifPresent(detector::erase);
    }

    void deleteOwnDisk(String instance) {
        ownDisk(instance).values().forEach(detector::erase);
        ownDisks.remove(instance);
    }
}
