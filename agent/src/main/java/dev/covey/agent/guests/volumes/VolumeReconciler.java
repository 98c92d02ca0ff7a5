package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.AssignmentHistory;
import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.UnassignedGrace;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, grows and deletes the copies of volumes that this worker's assignments name. The work runs in the
 * background, so that a slow pool holds up no other volume. One thread steps it.
 */
public final class VolumeReconciler implements StepLoop.Step {

    /** The key prefix of the volumes that this worker owns. */
    public static final String PREFIX = "volume/";

    /** The key prefix of the replicas that this worker keeps. */
    public static final String REPLICA_PREFIX = "replica/";

    private static final Logger LOG = LoggerFactory.getLogger(VolumeReconciler.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** How often the record of a volume that is in use gets the present time. */
    private static final Duration DATE_INTERVAL = Duration.ofMinutes(1);

    private final DesiredState desired;
    private final VolumeStore store;
    private final VolumeReplicator replicator;
    private final LongSupplier clusterMillis;
    private final RecentStart start;
    private final ImageFetcher images;
    private final StatusReporter report;
    private final AssignmentHistory history;
    private final UnassignedGrace grace;
    private final Executor background;
    private final Set<String> working = ConcurrentHashMap.newKeySet();
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final Map<String, String> deletionFailures = new ConcurrentHashMap<>();
    private final Map<String, Long> lastAttempt = new HashMap<>();
    private final Map<String, Long> lastDated = new HashMap<>();
    private volatile Runnable listener = () -> {};

    /** Creates a reconciler that deletes only what {@code history} and {@code grace} allow. */
    public VolumeReconciler(
            DesiredState desired,
            VolumeStore store,
            VolumeReplicator replicator,
            LongSupplier clusterMillis,
            RecentStart start,
            ImageFetcher images,
            StatusReporter report,
            AssignmentHistory history,
            UnassignedGrace grace,
            Executor background) {
        this.desired = desired;
        this.store = store;
        this.replicator = replicator;
        this.clusterMillis = clusterMillis;
        this.start = start;
        this.images = images;
        this.report = report;
        this.history = history;
        this.grace = grace;
        this.background = background;
    }

    /** Registers a listener that runs when a volume has become ready or has failed. */
    public void onChange(Runnable wake) {
        listener = wake;
    }

    @Override
    public Duration step(long now) {
        DesiredState.Section section =
                desired.withPrefixes(PREFIX, REPLICA_PREFIX, InstanceReconciler.PREFIX, InstanceReconciler.HELD_PREFIX);
        Map<String, VolumeItem> wanted = new TreeMap<>();
        section.items().values().stream()
                .flatMap(item ->
                        item.hasVolume() ? Stream.of(item.getVolume()) : item.getInstance().getVolumesList().stream())
                .filter(volume -> !volume.getCopy().isEmpty())
                .forEach(volume -> wanted.put(volume.getCopy(), volume));
        List<String> warnings = new ArrayList<>(deletionFailures.values());
        try {
            history.recordAssigned(CopyIdentities.confirmed(wanted.values()), section.incarnation());
            CopyIdentities.assigned(section)
                    .forEach((copy, identity) ->
                            store.records(copy).updateIdentity(old -> CopyIdentities.updated(old, identity)));
            wanted.values().forEach(volume -> reconcile(volume, now));
            deleteUnassigned(wanted.keySet(), section.incarnation(), now, warnings);
            dateOpenVolumes(now);
            report.copies(history.known().stream()
                    .flatMap(copy -> store.records(copy).identity().getCopiesList().stream())
                    .toList());
        } catch (IOException | ProblemException e) {
            warnings.add("Disk error on this worker: " + e.getMessage());
        }
        if (!history.known().isEmpty()) {
            images.keepOnly(wanted.values().stream()
                    .filter(volume -> !store.isReady(volume))
                    .map(VolumeItem::getImage)
                    .collect(Collectors.toSet()));
        }
        for (VolumeItem volume : wanted.values()) {
            Path files = store.records(volume.getCopy()).containerFiles();
            if (Files.exists(files) && !volume.getTrashed()) {
                warnings.add("The files of a container that failed over are in %s, until volume '%s' is deleted."
                        .formatted(files, volume.getName()));
            }
        }
        Duration next = replicator.sendDue(now, POLL_INTERVAL);
        report.warnings(PREFIX, warnings);
        report.items(
                PREFIX,
                section.items().values().stream()
                        .filter(Item::hasVolume)
                        .collect(Collectors.toMap(Item::getKey, item -> status(item, now))));
        return history.known().isEmpty() ? IDLE : next;
    }

    private void reconcile(VolumeItem volume, long now) {
        String copy = volume.getCopy();

        boolean done = volume.getDelete()
                ? deleted.contains(copy)
                : store.isReady(volume) && store.failure(volume).isEmpty();
        boolean failed = store.failure(volume).isPresent() || deletionFailures.containsKey(copy);
        if (done
                || (failed
                        && now - lastAttempt.getOrDefault(copy, now - RETRY_INTERVAL.toNanos())
                                < RETRY_INTERVAL.toNanos())) {
            return;
        }
        lastAttempt.put(copy, now);
        deleted.remove(copy);
        inBackground(
                copy,
                () -> {
                    if (volume.getDelete()) {
                        deleteShared(volume);
                    } else {
                        store.prepare(volume, images);
                    }
                },
                () -> store.isReady(volume) || store.failure(volume).isPresent() || deleted.contains(copy));
    }

    private void dateOpenVolumes(long now) {
        for (Item item : desired.withPrefix(PREFIX).items().values()) {
            VolumeItem volume = item.getVolume();
            if (store.isReady(volume)
                    && now - lastDated.getOrDefault(volume.getCopy(), now - DATE_INTERVAL.toNanos())
                            >= DATE_INTERVAL.toNanos()) {
                lastDated.put(volume.getCopy(), now);
                inBackground(volume.getCopy(), () -> maintain(volume), () -> false);
            }
        }
    }

    /** Dates an open volume, and stops tracking the changes that nobody needs. */
    private void maintain(VolumeItem volume) {
        try {
            boolean migrating = desired.get(InstanceReconciler.PREFIX + volume.getInstance())
                    .filter(item -> item.getInstance().getMigration().getPhase() != MigrationItem.Phase.ENDED)
                    .isPresent();
            boolean replicated = desired.get(PREFIX + volume.getId())
                    .filter(item -> !item.getVolume().hasReplication())
                    .isEmpty();
            if (!migrating && !replicated && !store.isBusy(volume)) {
                store.changes(volume).dropVersions();
            }
            if (store.isOpen(volume)) {
                store.records(volume.getCopy()).dated(clusterMillis.getAsLong());
            }
        } catch (IOException | ProblemException e) {
            LOG.debug("cannot date volume {}: {}", volume.getName(), e.toString());
        }
    }

    private void inBackground(String copy, Runnable work, BooleanSupplier changed) {
        if (working.add(copy)) {
            background.execute(() -> {
                try {
                    work.run();
                } finally {
                    working.remove(copy);
                }
                if (changed.getAsBoolean()) {
                    listener.run();
                }
            });
        }
    }

    private void deleteShared(VolumeItem volume) {
        try {
            store.records(volume.getCopy()).rememberPool(volume.getPool());
            if (!store.isOpen(volume)) {
                delete(volume.getCopy(), true);
            }
        } catch (IOException e) {
            deletionFailures.put(
                    volume.getCopy(),
                    "Cannot delete volume '%s': %s".formatted(volume.getName(), TaskException.reason(e)));
        }
    }

    private void delete(String copy, boolean ordered) {
        try {
            store.delete(copy, ordered);
            deleted.add(copy);
            deletionFailures.remove(copy);
        } catch (IOException e) {
            deletionFailures.put(copy, "Cannot delete the unused disk %s: %s".formatted(copy, TaskException.reason(e)));
        }
    }

    private void deleteUnassigned(Set<String> wanted, long incarnation, long now, List<String> warnings)
            throws IOException {
        Set<String> remaining = history.known();
        remaining.removeIf(copy -> !wanted.contains(copy)
                && !working.contains(copy)
                && !Files.exists(store.records(copy).directory()));
        history.keepOnly(remaining);
        deleted.retainAll(wanted);
        lastAttempt.keySet().retainAll(wanted);
        lastDated.keySet().retainAll(wanted);
        remaining.removeAll(wanted);
        List<String> forgotten = remaining.stream()
                .filter(copy -> !history.wasDeleted(copy, incarnation))
                .toList();
        if (!forgotten.isEmpty() && incarnation > 0) {
            warnings.add(
                    "The cluster was restored and has no record of these disks on this worker: %s. See docs/guests.md#after-a-restore-of-the-cluster."
                            .formatted(forgotten.stream().map(this::describe).collect(Collectors.joining(", "))));
        }
        forgotten.forEach(remaining::remove);
        grace.expired(remaining, now).forEach(copy -> inBackground(copy, () -> delete(copy, false), () -> false));
    }

    private String describe(String copy) {
        return store.records(copy).identity().getCopiesList().stream()
                .findFirst()
                .map(CopyIdentities::describe)
                .orElse(copy);
    }

    private ItemStatus status(Item item, long now) {
        VolumeItem volume = item.getVolume();
        ItemStatus.Builder status = ItemStatus.newBuilder()
                .setKey(item.getKey())
                .setGeneration(volume.getGeneration())
                .setCopy(volume.getCopy());
        if (volume.getDelete()) {
            return status.setState(
                            deleted.contains(volume.getCopy()) ? ItemStatus.State.DELETED : ItemStatus.State.PREPARING)
                    .setWhy(deletionFailures.getOrDefault(volume.getCopy(), ""))
                    .build();
        }
        Optional<String> failure = store.failure(volume);
        if (failure.isPresent() || !store.isReady(volume)) {
            return status.setState(failure.isPresent() ? ItemStatus.State.FAILED : ItemStatus.State.PREPARING)
                    .setWhy(failure.orElse(""))
                    .build();
        }
        if (!volume.getPrimaryNode().isEmpty()) {
            status.setReplicatedMillis(store.records(volume.getCopy()).dataMillis())
                    .setRecentStart(start.at(now))
                    .addAllSnapshots(snapshotsOf(volume));
        }
        Optional.ofNullable(store.space().usage().get(volume.getCopy())).ifPresent(usage -> usage.addTo(status));
        DiskSpace pool = store.space().pools().getOrDefault(volume.getPool(), new DiskSpace(0, 0));
        return status.setState(ItemStatus.State.ACTIVE)
                .setPoolUsedBytes(pool.totalBytes() - pool.freeBytes())
                .setPoolTotalBytes(pool.totalBytes())
                .setWhy(replicator.failure(volume))
                .setVerifiedMillis(replicator.verifiedMillis(volume))
                .setOpen(mayBeOpen(volume))
                .build();
    }

    private List<String> snapshotsOf(VolumeItem replica) {
        try {
            return new ReplicaSnapshots(store).present(replica);
        } catch (IOException e) {
            LOG.debug("cannot list the snapshots of the replica of {}", replica.getName(), e);
            return List.of();
        }
    }

    /** The masters need to know only when another worker could take the volume. */
    private boolean mayBeOpen(VolumeItem volume) {
        try {
            return VolumeStore.isShared(volume)
                    && (!volume.getInstance().isEmpty()
                            || store.records(volume.getCopy()).isRollingBack()
                            || store.isOpen(volume));
        } catch (IOException e) {
            return true;
        }
    }
}
