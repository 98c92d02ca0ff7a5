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

/**
 * The data on one machine's disk, which outlives its agent and its power: the copies of volumes, and the own disks of
 * containers. As in a real engine, the directory of an image's VOLUME passes to the instance's next container, moves
 * into a blank volume that is mounted there, and is deleted with the instance. For one thread.
 */
public final class SimulatedVolumes {
    /** What each copy takes of the disk. Erasing one brings a full disk back above its reserve. */
    static final long COPY_BYTES = 5L << 30;

    private static final String ROOT = "/";

    private final String machine;
    private final DataLossDetector detector;
    private final SimulatedImages images;
    private final SimulatedRoots roots;
    private final Map<String, DiskCopy> copies = new TreeMap<>();

    /** By instance and path. */
    private final Map<String, Map<String, DiskCopy>> engineVolumes = new HashMap<>();

    private final Map<String, List<DiskCopy>> openedBy = new HashMap<>();
    private boolean replaced;
    private boolean full;
    private boolean forgetsOwnDisks;

    /** Creates a disk without volumes. */
    public SimulatedVolumes(String machine, DataLossDetector detector, SimulatedImages images) {
        this.machine = machine;
        this.detector = detector;
        this.images = images;
        this.roots = new SimulatedRoots(machine, detector, this::isFull, this::erase);
    }

    SimulatedRoots roots() {
        return roots;
    }

    /** Has the disk reach its reserve, until something on it is erased. */
    public void fill() {
        full = true;
    }

    /** Returns whether the disk has reached its reserve. */
    public boolean isFull() {
        return full;
    }

    private void erase(DiskCopy copy) {
        full = false;
        detector.erase(copy);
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
            erase(copy);
            copy.snapshots.values().forEach(this::erase);
        });
    }

    /** Takes over a copy from a migration's source, with its snapshots. */
    void receive(VolumeItem volume, DiskCopy source) {
        DiskCopy copy = create(volume);
        copy.copyFrom(source, false);
        source.snapshots.forEach((id, snapshot) -> takeSnapshot(copy, id, snapshot.writes()));
    }

    void takeSnapshot(DiskCopy copy, String id, WriteCounts writes) {
        copy.snapshots
                .computeIfAbsent(id, _ -> blank(DiskCopy.Use.SNAPSHOT, copy.place.owner(), id))
                .overwrite(writes);
    }

    void deleteSnapshot(DiskCopy copy, String id) {
        Optional.ofNullable(copy.snapshots.remove(id)).ifPresent(this::erase);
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

    boolean crashesLate(InstanceItem instance) {
        return images.of(instance).late();
    }

    boolean crashes(InstanceItem instance) {
        return images.of(instance).crashes();
    }

    /** Returns the VOLUMEs of a container's image. */
    List<String> imagePaths(InstanceItem container) {
        return images.of(container).volumes();
    }

    /**
     * Returns the VOLUMEs of a container whose data is not in a volume: none is mounted, or the data has yet to move.
     */
    List<String> unmovedPaths(InstanceItem container) {
        return imagePaths(container).stream()
                .filter(path -> volumeAt(container, path)
                        .map(volume -> engineVolumes(container.getId()).containsKey(path)
                                && get(volume.getCopy())
                                        .map(SimulatedVolumes::isBlank)
                                        .orElse(true))
                        .orElse(true))
                .toList();
    }

    private static Optional<VolumeItem> volumeAt(InstanceItem container, String path) {
        return container.getVolumesList().stream()
                .filter(volume -> volume.getPath().equals(path))
                .findFirst();
    }

    private static boolean isBlank(DiskCopy copy) {
        return copy.writes().counts().isEmpty();
    }

    /** Returns whether a container has written anything outside its volumes. */
    boolean hasOwnData(InstanceItem container) {
        return roots.find(container).isPresent()
                || !engineVolumes(container.getId()).isEmpty();
    }

    /** Lets a container that starts write to its volumes, and to the paths of its own disk where it keeps data. */
    void open(InstanceItem instance) {
        String id = instance.getId();
        if (forgetsOwnDisks) {
            deleteOwnDisk(instance);
        }
        Map<String, DiskCopy> byPath = new TreeMap<>();
        for (VolumeItem volume : instance.getVolumesList()) {
            get(volume.getCopy())
                    .filter(_ -> !replaced && !volume.getReadOnly())
                    .ifPresent(copy -> {
                        moveInto(copy, id, volume.getPath());
                        byPath.put(volume.getPath(), copy);
                    });
        }
        if (detector.keeps(id, ROOT)) {
            byPath.put(ROOT, roots.of(instance));
        }
        imagePaths(instance).stream()
                .filter(path -> volumeAt(instance, path).isEmpty() && detector.keeps(id, path))
                .forEach(path -> byPath.put(path, engineVolume(id, path)));
        if (!crashes(instance)) {
            byPath.forEach((path, copy) -> detector.open(instance.getId(), path, copy));
            openedBy.put(instance.getId(), List.copyOf(byPath.values()));
        }
    }

    void close(String instance) {
        openedBy.getOrDefault(instance, List.of()).forEach(copy -> copy.close(instance));
        openedBy.remove(instance);
    }

    private void moveInto(DiskCopy volume, String instance, String path) {
        DiskCopy below = engineVolumes(instance).get(path);
        if (below != null && isBlank(volume)) {
            volume.overwrite(below.writes());
            engineVolumes(instance).remove(path);
            erase(below);
        }
    }

    private Map<String, DiskCopy> engineVolumes(String instance) {
        return engineVolumes.computeIfAbsent(instance, _ -> new TreeMap<>());
    }

    private DiskCopy engineVolume(String instance, String path) {
        return engineVolumes(instance).computeIfAbsent(path, _ -> blank(DiskCopy.Use.ENGINE_VOLUME, instance, path));
    }

    /** Copies an instance's own disk to the target of its migration. */
    void sendOwnDisk(InstanceItem instance, SimulatedVolumes target) {
        roots.find(instance).ifPresent(root -> target.roots.of(instance).overwrite(root.writes()));
        engineVolumes(instance.getId())
                .forEach((path, copy) ->
                        target.engineVolume(instance.getId(), path).overwrite(copy.writes()));
    }

    /** Takes the root from a container that gets other files. It is saved if the next one has another id. */
    void replaceRoot(InstanceItem old, InstanceItem next) {
        if (SimulatedRoots.idOf(old).equals(SimulatedRoots.idOf(next))) {
            roots.erase(SimulatedRoots.idOf(old));
        } else {
            roots.saveReplaced(old);
        }
    }

    void deleteOwnDisk(InstanceItem container) {
        roots.remove(container);
        engineVolumes(container.getId()).values().forEach(this::erase);
        engineVolumes.remove(container.getId());
    }
}
