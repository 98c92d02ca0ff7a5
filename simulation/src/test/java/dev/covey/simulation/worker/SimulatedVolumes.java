package dev.covey.simulation.worker;

import dev.covey.simulation.worker.DataLossDetector.DiskCopy;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The copies of volumes on one machine's disk, which outlive its agent and its power. For one thread. */
public final class SimulatedVolumes {

    private final String machine;
    private final DataLossDetector detector;
    private final Map<String, DiskCopy> copies = new TreeMap<>();
    private final Map<String, List<DiskCopy>> openedBy = new HashMap<>();
    private boolean replaced;

    /** Creates a disk without volumes. */
    public SimulatedVolumes(String machine, DataLossDetector detector) {
        this.machine = machine;
        this.detector = detector;
    }

    /** Leaves volumes to {@link SimulatedHypervisor} from now on. */
    void replaceByHypervisor() {
        replaced = true;
    }

    boolean isReplaced() {
        return replaced;
    }

    Optional<DiskCopy> get(String copy) {
        return Optional.ofNullable(copies.get(copy));
    }

    void create(String copy) {
        copies.computeIfAbsent(copy, _ -> detector.emptyCopy());
    }

    void delete(String copy) {
        copies.remove(copy);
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

    void open(InstanceItem instance) {
        List<DiskCopy> opened = new ArrayList<>();
        for (VolumeItem volume : instance.getVolumesList()) {
            get(volume.getCopy()).filter(_ -> !replaced).ifPresent(copy -> {
                detector.open(volume.getId(), copy, machine);
                opened.add(copy);
            });
        }
        openedBy.put(instance.getId(), opened);
    }

    void close(String instance) {
        openedBy.getOrDefault(instance, List.of()).forEach(DiskCopy::close);
        openedBy.remove(instance);
    }
}
