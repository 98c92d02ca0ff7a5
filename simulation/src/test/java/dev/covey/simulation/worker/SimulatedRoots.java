package dev.covey.simulation.worker;

import dev.covey.agent.guests.instances.RootTrash;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.TrashedRootItem;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The own files of one machine's containers: those that a container has, and those that are saved for the trash. For
 * one thread.
 */
final class SimulatedRoots implements RootTrash {
    private final String machine;
    private final DataLossDetector detector;
    private final BooleanSupplier diskFull;
    private final Consumer<DiskCopy> eraser;

    /** By the id of the root. */
    private final Map<String, DiskCopy> roots = new TreeMap<>();

    /** The roots that no container has. */
    private final Set<String> saved = new TreeSet<>();

    /** The roots that the trash of this incarnation has had. */
    private final Set<String> named = new HashSet<>();

    private Set<String> wanted = Set.of();
    private long incarnation;

    SimulatedRoots(String machine, DataLossDetector detector, BooleanSupplier diskFull, Consumer<DiskCopy> eraser) {
        this.machine = machine;
        this.detector = detector;
        this.diskFull = diskFull;
        this.eraser = eraser;
    }

    /** Returns the id of a container's own files. */
    static String idOf(InstanceItem container) {
        return container.getRoot().isEmpty() ? container.getId() : container.getRoot();
    }

    /** Returns a container's files, which are blank the first time. */
    DiskCopy of(InstanceItem container) {
        return roots.computeIfAbsent(
                idOf(container),
                id -> detector.create(new DiskCopy.Place(DiskCopy.Use.ROOT, machine, container.getId(), id)));
    }

    Optional<DiskCopy> find(InstanceItem container) {
        return Optional.ofNullable(roots.get(idOf(container)));
    }

    /** Gives a new container its saved files, if there are any. */
    void load(InstanceItem container) {
        saved.remove(idOf(container));
    }

    /** Saves the files that a new image replaces. Their entry may arrive later. */
    void saveReplaced(InstanceItem container) {
        saved.add(idOf(container));
    }

    /** Erases the files of a container that leaves this machine, unless the trash has them. */
    void remove(InstanceItem container) {
        if (wanted.contains(idOf(container))) {
            saved.add(idOf(container));
        } else {
            erase(idOf(container));
        }
    }

    @Override
    public void erase(String root) {
        saved.remove(root);
        Optional.ofNullable(roots.remove(root)).ifPresent(eraser);
    }

    @Override
    public void keep(List<TrashedRootItem> items, long present) {
        if (present != incarnation) {
            named.clear();
            incarnation = present;
        }
        wanted = items.stream().map(TrashedRootItem::getRoot).collect(Collectors.toSet());
        named.addAll(wanted);
        named.removeIf(root -> !wanted.contains(root) && !saved.contains(root));
    }

    @Override
    public Set<String> unwanted(Collection<InstanceItem> assigned) {
        Set<String> returning = assigned.stream().map(SimulatedRoots::idOf).collect(Collectors.toSet());
        return saved.stream()
                .filter(root -> named.contains(root) && !wanted.contains(root) && !returning.contains(root))
                .collect(Collectors.toSet());
    }

    @Override
    public void retire(String instance) {}

    @Override
    public long bytes(TrashedRootItem root) {
        return roots.containsKey(root.getRoot()) ? SimulatedVolumes.COPY_BYTES : 0;
    }

    @Override
    public boolean isDiskFull() {
        return diskFull.getAsBoolean();
    }
}
