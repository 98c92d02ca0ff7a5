package dev.covey.simulation.worker;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.trace.TraceNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the true {@link WriteCounts} in all data on workers, and notices when acknowledged ones are lost: when an
 * instance starts on older data than it had, when a worker erases the last copy that the cluster can use, and when at
 * the end of a story they are neither in use nor in the trash. For one thread.
 */
public final class DataLossDetector {
    /** The default limit for a volume that is replicated every minute, as all simulated ones are. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final LongSupplier millis;
    private final Supplier<Resources> store;
    private final TraceNames names;
    private final Set<DiskCopy> existing = new LinkedHashSet<>();
    private final Map<String, DiskCopy> lastOfVolume = new HashMap<>();
    private final Map<List<String>, DiskCopy> lastAtPath = new HashMap<>();
    private final Map<String, Duration> lost = new HashMap<>();
    private final Set<String> accepted = new HashSet<>();
    private final Set<String> removedWorkers = new HashSet<>();
    private final Set<Emptied> givenUp = new HashSet<>();
    private final List<String> breaches = new ArrayList<>();

    /** The writes whose loss is allowed, or has been reported. */
    private WriteCounts excused = WriteCounts.NONE;

    /** The writes of all data that was erased or overwritten. */
    private WriteCounts erased = WriteCounts.NONE;

    private boolean checksErasures = true;
    private int runs;

    /**
     * Data that has left the trash for good, as in {@link DiskCopy.Place}. An empty name stands for all of the owner.
     */
    private record Emptied(DiskCopy.Use use, String owner, String name) {}

    /**
     * Creates a detector.
     *
     * @param nanos reads true time
     * @param store returns the newest state that any master has
     */
    public DataLossDetector(LongSupplier nanos, Supplier<Resources> store, TraceNames names) {
        this.millis = () -> TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
        this.store = store;
        this.names = names;
    }

    DiskCopy create(DiskCopy.Place place) {
        DiskCopy copy = new DiskCopy(place, millis);
        existing.add(copy);
        return copy;
    }

    /** Returns whether writes to a path on an instance's own disk must last. The path of its root is "/". */
    boolean keeps(String instance, String path) {
        return store.get()
                .getIfReadable(GuestKinds.WORKER_INSTANCE, instance)
                .map(Resource::spec)
                .filter(spec -> spec.keepsData() && spec.kind() != InstanceClass.REPLICA)
                .filter(spec -> !spec.options().disposableDisk())
                .filter(spec -> spec.owner().isEmpty() || !path.equals("/"))
                .isPresent();
    }

    /** Notes that an instance starts to write to a copy. */
    void open(String instance, String path, DiskCopy copy) {
        DiskCopy before = Objects.requireNonNullElse(lastAtPath.put(List.of(instance, path), copy), copy);
        Duration loss = before.writes().spanMissingFrom(copy.writes());
        if (!before.place.owner().equals(copy.place.owner())
                && before.writes().sharesHistoryWith(copy.writes())
                && loss.isPositive()) {
            breaches.add("%s goes back to older data at %s, without %d s of its writes"
                    .formatted(names.of(GuestKinds.INSTANCE, instance), path, loss.toSeconds()));
        }
        if (copy.place.use() == DiskCopy.Use.VOLUME) {
            continueVolume(copy);
        }
        copy.open(new WriteCounts.Run(++runs, instance, path));
    }

    /** A failover may lose the writes within its volume's limit. */
    private void continueVolume(DiskCopy copy) {
        String volume = copy.place.owner();
        DiskCopy before = Objects.requireNonNullElse(lastOfVolume.put(volume, copy), copy);
        Duration loss = before.writes().spanMissingFrom(copy.writes());
        if (!before.equals(copy) && !isReplacedByRestore(before)) {
            if (!accepted.remove(volume) && (copy.superseded || loss.compareTo(LIMIT) > 0)) {
                breaches.add("volume %s is used on %s without %d s of its writes"
                        .formatted(names.of(GuestKinds.VOLUME, volume), copy.place.machine(), loss.toSeconds()));
            }
            excuse(before.writes(), copy.writes());
        }
        lost.merge(volume, loss, Duration::plus);
        before.superseded |= copy.fromReplication;
        copy.superseded = false;
        copy.fromReplication = false;
    }

    /** A user has asked for other data then. The trash must keep the copy's writes. */
    private boolean isReplacedByRestore(DiskCopy copy) {
        Resources resources = store.get();
        return resources.stream(CoreKinds.TRASH)
                .flatMap(entry -> entry.spec().data().stream())
                .filter(data -> data.original().isPresent())
                .anyMatch(data -> PlacedVolume.find(resources, data.id())
                        .location()
                        .copy()
                        .equals(copy.place.name()));
    }

    /** Allows the loss of those runs of some data that its successor does not have in full. */
    private void excuse(WriteCounts data, WriteCounts successor) {
        Map<WriteCounts.Run, Long> incomplete = new LinkedHashMap<>(data.counts());
        incomplete.keySet().retainAll(data.missingFrom(successor).keySet());
        excused = excused.union(new WriteCounts(incomplete));
    }

    /** Notes that a worker deletes a copy. */
    void erase(DiskCopy copy) {
        existing.remove(copy);
        checkErased(copy, copy.writes(), isGivenUp(copy));
    }

    /** Replaces the data of a volume's copy, as the rollback to a snapshot does. */
    void overwrite(DiskCopy copy, WriteCounts writes) {
        WriteCounts before = copy.writes();
        copy.overwrite(writes);
        checkErased(copy, before, false);
    }

    /** The store may be about to change a location, so a copy on any worker counts. */
    private void checkErased(DiskCopy copy, WriteCounts writes, boolean confirmed) {
        erased = erased.union(writes);
        WriteCounts safe = safeWrites(!confirmed);
        if (!confirmed && checksErasures) {
            describe(writes.missingFrom(safe))
                    .forEach(what -> breaches.add("%s erases %s".formatted(copy.place.machine(), what)));
        }
        excuse(writes, safe);
    }

    private WriteCounts safeWrites(boolean onAnyWorker) {
        Resources resources = store.get();
        Map<String, PlacedVolume> volumes = resources.view().ids(GuestKinds.VOLUME).stream()
                .filter(id -> isKept(id, resources))
                .flatMap(id -> resources.getIfReadable(GuestKinds.VOLUME, id).stream())
                .map(volume -> PlacedVolume.of(resources, volume))
                .collect(Collectors.toMap(volume -> volume.location().copy(), volume -> volume, (one, _) -> one));
        Predicate<DiskCopy.Place> usable = place -> switch (place.use()) {
            case VOLUME ->
                (onAnyWorker && isKept(place.owner(), resources))
                        || Optional.ofNullable(volumes.get(place.name()))
                                .filter(volume -> volume.location().node().equals(place.machine()))
                                .isPresent();
            case SNAPSHOT -> isSnapshotInTrash(place, resources);
            case ROOT ->
                isRootInTrash(place, resources)
                        || user(place, resources, onAnyWorker)
                                .filter(spec ->
                                        spec.options().rootOf(place.owner()).equals(place.name()))
                                .isPresent();
            case ENGINE_VOLUME ->
                isContainerInTrash(place, resources)
                        || user(place, resources, onAnyWorker).isPresent();
        };
        return existing.stream()
                .filter(copy -> usable.test(copy.place) || isGivenUp(copy))
                .map(DiskCopy::writes)
                .reduce(excused, WriteCounts::union);
    }

    /** Returns whether a volume is in use, or is in the trash and has an entry there. */
    private static boolean isKept(String volume, Resources resources) {
        return resources
                .getIfReadable(GuestKinds.VOLUME, volume)
                .filter(found -> found.spec()
                        .trashed()
                        .map(mark -> resources.exists(CoreKinds.TRASH, mark.entry()))
                        .orElse(true))
                .isPresent();
    }

    /** Returns the instance that an own disk belongs to. */
    private static Optional<WorkerInstanceSpec> user(DiskCopy.Place place, Resources resources, boolean onAnyWorker) {
        return resources
                .getIfReadable(GuestKinds.WORKER_INSTANCE, place.owner())
                .filter(instance -> instance.status()
                        .filter(status -> onAnyWorker || status.node().equals(place.machine()))
                        .isPresent())
                .map(Resource::spec);
    }

    private static boolean isSnapshotInTrash(DiskCopy.Place place, Resources resources) {
        return resources
                .getIfReadable(GuestKinds.VOLUME, place.owner())
                .filter(volume -> isKept(volume.id(), resources))
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().node().equals(place.machine()))
                .stream()
                .flatMap(volume -> volume.snapshots().stream())
                .filter(snapshot -> snapshot.id().equals(place.name()))
                .flatMap(snapshot -> snapshot.trash().stream())
                .anyMatch(entry -> resources.exists(CoreKinds.TRASH, entry));
    }

    private static boolean isRootInTrash(DiskCopy.Place place, Resources resources) {
        var root = new TrashSpec.TrashedData(TrashSpec.DataForm.ROOT, place.name(), place.machine());
        return resources.stream(CoreKinds.TRASH)
                .anyMatch(entry -> entry.spec().data().contains(root));
    }

    private static boolean isContainerInTrash(DiskCopy.Place place, Resources resources) {
        return resources.stream(CoreKinds.TRASH)
                .map(Resource::spec)
                .filter(entry -> entry.cause() == TrashSpec.TrashCause.DELETED
                        && entry.subjectId().equals(place.owner()))
                .flatMap(entry -> entry.dataIn(TrashSpec.DataForm.ROOT))
                .anyMatch(root -> root.node().equals(place.machine()));
    }

    private boolean isGivenUp(DiskCopy copy) {
        DiskCopy.Place place = copy.place;
        return removedWorkers.contains(place.machine())
                || givenUp.contains(new Emptied(place.use(), place.owner(), ""))
                || givenUp.contains(new Emptied(place.use(), place.owner(), place.name()));
    }

    private List<String> describe(Map<WriteCounts.Run, Long> missing) {
        Map<String, Long> byPath = new TreeMap<>();
        missing.forEach((run, count) -> byPath.merge(
                "%s to %s".formatted(names.of(GuestKinds.INSTANCE, run.instance()), run.path()), count, Long::sum));
        return byPath.entrySet().stream()
                .map(each -> "%d writes of %s".formatted(each.getValue(), each.getKey()))
                .toList();
    }

    /** Notes that a user accepts any loss at the volume's next change of copies. */
    public void accept(String volume) {
        accepted.add(volume);
    }

    /** Notes that a user gives up all data on a worker. */
    public void giveUp(String worker) {
        removedWorkers.add(worker);
    }

    /** Notes that the data of the trash's entry with this id may be erased. */
    public void giveUp(String id, TrashSpec entry) {
        entry.data().stream()
                .flatMap(data -> switch (data.form()) {
                    case VOLUME ->
                        Stream.of(
                                new Emptied(DiskCopy.Use.VOLUME, data.id(), ""),
                                new Emptied(DiskCopy.Use.SNAPSHOT, data.id(), ""));
                    case SNAPSHOT ->
                        store.get().get(GuestKinds.VOLUME, data.id()).stream()
                                .flatMap(volume -> volume.spec().snapshots().stream())
                                .filter(snapshot -> snapshot.trash().equals(Optional.of(id)))
                                .map(snapshot -> new Emptied(DiskCopy.Use.SNAPSHOT, data.id(), snapshot.id()));
                    case ROOT -> Stream.of(new Emptied(DiskCopy.Use.ROOT, entry.subjectId(), data.id()));
                })
                .forEach(givenUp::add);
        if (entry.isOf(GuestKinds.INSTANCE) && entry.cause() == TrashSpec.TrashCause.DELETED) {
            givenUp.add(new Emptied(DiskCopy.Use.ENGINE_VOLUME, entry.subjectId(), ""));
        }
    }

    /** Lets workers erase anything. For a cluster whose users confirm deletions where the simulation cannot see it. */
    public void allowErasures() {
        checksErasures = false;
    }

    /** Returns the total span of a volume's writes that changes of its copy have lost. */
    public Duration lost(String volume) {
        return lost.getOrDefault(volume, Duration.ZERO);
    }

    /** Returns the span of the writes that a volume has at its location. */
    public Duration written(PlacedVolume volume) {
        return written(volume.location().copy(), volume.location().node());
    }

    /** Returns the span of the writes in the root that an instance is to have, on its worker. */
    public Duration written(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return written(
                instance.spec().options().rootOf(instance.id()),
                instance.status().orElseThrow().node());
    }

    private Duration written(String name, String machine) {
        return existing.stream()
                .filter(copy ->
                        copy.place.name().equals(name) && copy.place.machine().equals(machine))
                .map(copy -> copy.writes().span())
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** Returns the span of the writes that any copy on a worker has, in use or not. */
    public Duration stored(String machine) {
        return existing.stream()
                .filter(copy -> copy.place.machine().equals(machine))
                .map(DiskCopy::writes)
                .reduce(WriteCounts.NONE, WriteCounts::union)
                .span();
    }

    /** Returns the starts on older data and the erasures of needed data so far. */
    public List<String> breaches() {
        return List.copyOf(breaches);
    }

    /** Returns the acknowledged writes that the cluster does not have. Only for a cluster that moves no data now. */
    public List<String> missingWrites() {
        WriteCounts acknowledged = existing.stream().map(DiskCopy::writes).reduce(erased, WriteCounts::union);
        return describe(acknowledged.missingFrom(safeWrites(false))).stream()
                .map(what -> what + " are neither in use nor in the trash")
                .toList();
    }
}
