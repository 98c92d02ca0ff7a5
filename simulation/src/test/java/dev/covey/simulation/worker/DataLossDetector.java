package dev.covey.simulation.worker;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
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

/**
 * Knows the true {@link Writes} in all data on workers, and notices when acknowledged ones are lost: when an instance
 * starts on older data than it had, when a worker erases the last copy that the cluster can use, and when at the end of
 * a story they are neither in use nor in the trash. For one thread.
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
    private final Set<String> givenUp = new HashSet<>();
    private final List<String> breaches = new ArrayList<>();

    /** The writes whose loss is allowed, or has been reported. */
    private Writes excused = Writes.NONE;

    /** The writes of all data that was erased or overwritten. */
    private Writes erased = Writes.NONE;

    private boolean checksErasures = true;
    private int runs;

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
        copy.open(new Writes.Run(++runs, instance, path));
    }

    /** A failover may lose the writes within its volume's limit. */
    private void continueVolume(DiskCopy copy) {
        String volume = copy.place.owner();
        DiskCopy before = Objects.requireNonNullElse(lastOfVolume.put(volume, copy), copy);
        Duration loss = before.writes().spanMissingFrom(copy.writes());
        if (!before.equals(copy)) {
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

    /** Allows the loss of those runs of some data that its successor does not have in full. */
    private void excuse(Writes data, Writes successor) {
        Map<Writes.Run, Long> incomplete = new LinkedHashMap<>(data.counts());
        incomplete.keySet().retainAll(data.missingFrom(successor).keySet());
        excused = excused.union(new Writes(incomplete));
    }

    /** Notes that a worker deletes a copy. */
    void erase(DiskCopy copy) {
        existing.remove(copy);
        checkErased(copy, copy.writes(), isGivenUp(copy));
    }

    /** Replaces the data of a volume's copy, as the rollback to a snapshot does. */
    void overwrite(DiskCopy copy, Writes writes) {
        Writes before = copy.writes();
        copy.overwrite(writes);
        checkErased(copy, before, accepted.remove(copy.place.owner()));
    }

    /** The store may be about to change a location, so a copy on any worker counts. */
    private void checkErased(DiskCopy copy, Writes writes, boolean confirmed) {
        erased = erased.union(writes);
        Writes safe = safeWrites(!confirmed);
        if (!confirmed && checksErasures) {
            describe(writes.missingFrom(safe))
                    .forEach(what -> breaches.add("%s erases %s".formatted(copy.place.machine(), what)));
        }
        excuse(writes, safe);
    }

    private Writes safeWrites(boolean onAnyWorker) {
        Resources resources = store.get();
        Map<String, PlacedVolume> volumes = resources.view().ids(GuestKinds.VOLUME).stream()
                .flatMap(id -> resources.getIfReadable(GuestKinds.VOLUME, id).stream())
                .map(volume -> PlacedVolume.of(resources, volume))
                .collect(Collectors.toMap(volume -> volume.location().copy(), volume -> volume, (one, _) -> one));
        Predicate<DiskCopy.Place> inUse = place -> switch (place.use()) {
            case VOLUME ->
                (onAnyWorker && resources.exists(GuestKinds.VOLUME, place.owner()))
                        || Optional.ofNullable(volumes.get(place.name()))
                                .filter(volume -> volume.location().node().equals(place.machine()))
                                .isPresent();
            case OWN_DISK ->
                resources
                        .getIfReadable(GuestKinds.INSTANCE, place.owner())
                        .flatMap(Resource::status)
                        .filter(status -> onAnyWorker || status.node().equals(place.machine()))
                        .isPresent();
            case SNAPSHOT -> false;
        };
        return existing.stream()
                .filter(copy -> inUse.test(copy.place) || isInTrash(copy.place, resources) || isGivenUp(copy))
                .map(DiskCopy::writes)
                .reduce(excused, Writes::union);
    }

    /** Returns whether a user can restore an own disk or a snapshot from the trash. Covey has no trash yet. */
    @SuppressWarnings("UnusedVariable")
    private static boolean isInTrash(DiskCopy.Place place, Resources resources) {
        return false;
    }

    private boolean isGivenUp(DiskCopy copy) {
        return givenUp.contains(copy.place.owner()) || givenUp.contains(copy.place.machine());
    }

    private List<String> describe(Map<Writes.Run, Long> missing) {
        Map<String, Long> byPath = new TreeMap<>();
        missing.forEach((run, count) -> byPath.merge(
                "%s to %s".formatted(names.of(GuestKinds.INSTANCE, run.instance()), run.path()), count, Long::sum));
        return byPath.entrySet().stream()
                .map(each -> "%d writes of %s".formatted(each.getValue(), each.getKey()))
                .toList();
    }

    /** Notes that a user accepts any loss at the volume's next change of copies or rollback. */
    public void accept(String volume) {
        accepted.add(volume);
    }

    /** Notes that a user gives up all data of the volume, the instance or the worker with this id. */
    public void giveUp(String id) {
        givenUp.add(id);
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
        return existing.stream()
                .filter(copy -> copy.place.name().equals(volume.location().copy())
                        && copy.place.machine().equals(volume.location().node()))
                .map(copy -> copy.writes().span())
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** Returns the starts on older data and the erasures of needed data so far. */
    public List<String> breaches() {
        return List.copyOf(breaches);
    }

    /** Returns the acknowledged writes that the cluster does not have. Only for a cluster that moves no data now. */
    public List<String> missingWrites() {
        Writes acknowledged = existing.stream().map(DiskCopy::writes).reduce(erased, Writes::union);
        return describe(acknowledged.missingFrom(safeWrites(false))).stream()
                .map(what -> what + " are neither in use nor in the trash")
                .toList();
    }
}
