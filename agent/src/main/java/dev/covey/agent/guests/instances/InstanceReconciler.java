package dev.covey.agent.guests.instances;

import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.FilesItem;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the instances of one engine with those that are assigned to this worker, and deletes those that no longer
 * are. {@link InstanceLifecycle} handles each one. Not thread-safe.
 */
public final class InstanceReconciler implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);

    /** The key prefix of the instances that this worker owns. */
    public static final String PREFIX = "instance/";

    /** The key prefix of the instances that this worker only holds during a migration. */
    public static final String HELD_PREFIX = "migration/";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** An image that was still in use, as by an instance that waits for its restart, is tried again this often. */
    private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(1);

    private final DesiredState desired;
    private final Dependencies dependencies;
    private final InstanceEngine engine;
    private final StatusReporter report;
    private final AssignmentHistory history;
    private final UnassignedGrace grace;
    private final GracefulRemoval shutdowns;
    private final OverlappingStarts starts;
    private final String source;
    private final Map<String, InstanceLifecycle> lifecycles = new HashMap<>();

    private final ImageVolumeReports imageVolumes;
    private final TrashedContainers trashed;
    private final SupersededInstances superseded;

    /** The images kept by the last pruning; empty before this agent's first one. */
    private Optional<Set<String>> kept = Optional.empty();

    private long prunedAt;
    private boolean wasSettled;

    /** What must hold on the worker before any instance starts. */
    @FunctionalInterface
    public interface StartCheck {
        /** Makes it hold, or throws. */
        void require() throws InstanceException;
    }

    /**
     * The reconciler's dependencies. All but the first two are shared between the engines.
     *
     * @param capacity the machine's resources
     * @param inTouch whether a master acknowledges this node's heartbeats
     * @param restarts restarts that users have requested
     * @param leases decides which singletons may run
     * @param sampler samples the instances' load
     * @param disks enforces disk limits
     * @param blocks the instances that this node keeps stopped
     * @param beforeStart sets up the packet filter and the name server before an instance runs
     * @param ranges keeps an instance's network from cutting the worker off
     * @param background runs shutdowns and rebuilds, which must not hold up other instances
     */
    public record Dependencies(
            InstanceEngine engine,
            ImageFetcher images,
            Supplier<Capacity> capacity,
            BooleanSupplier inTouch,
            RestartRequests restarts,
            SingletonLeases leases,
            InstanceLoadSampler sampler,
            DiskQuotaEnforcer disks,
            LocalBlocks blocks,
            ExitInspector exits,
            InstanceMarks marks,
            BootSequence boot,
            StartCheck beforeStart,
            RangeCheck ranges,
            Executor background) {}

    /**
     * Creates a reconciler.
     *
     * @param memory persists which instances were assigned
     */
    public InstanceReconciler(
            DesiredState desired,
            Dependencies dependencies,
            StatusReporter report,
            MasterAddressBook.TextStorage memory) {
        this.desired = desired;
        this.dependencies = dependencies;
        this.engine = dependencies.engine();
        this.report = report;
        this.history = new AssignmentHistory(memory);
        this.grace = new UnassignedGrace(dependencies.inTouch());
        this.shutdowns = new GracefulRemoval(engine, dependencies.background());
        this.starts = new OverlappingStarts(dependencies.background());
        this.source = PREFIX + engine.workload();
        this.superseded = new SupersededInstances(engine, dependencies.background());
        this.imageVolumes = new ImageVolumeReports(engine);
        this.trashed =
                new TrashedContainers(engine, new UnassignedGrace(dependencies.inTouch()), dependencies.background());
    }

    @Override
    public Duration step(long now) {
        report.capacity(dependencies.capacity().get());
        DesiredState.Section section =
                desired.withPrefixes(PREFIX, HELD_PREFIX, TrashedContainers.PREFIX, SupersededInstances.PREFIX);
        dependencies
                .leases()
                .setDesired(instances(section, "")
                        .filter(InstanceItem::getSingleton)
                        .map(InstanceItem::getId)
                        .collect(Collectors.toSet()));
        Map<String, InstanceItem> wanted = own(instances(section, PREFIX));
        Map<String, InstanceItem> assigned = own(instances(section, ""));
        Set<String> deleted = trashed.read(section, assigned.keySet());
        boolean standsBy = !standbyImages().isEmpty();
        engine.setNeeded(standsBy || !assigned.isEmpty());
        if (assigned.isEmpty() && (history.known().isEmpty() || !engine.isAvailable())) {
            report.items(source + "/trash", Map.of());
            report.items(source, Map.of());
            report.disks(source, Map.of());
            pruneStandbyImages();
            return standsBy ? POLL_INTERVAL : IDLE; // the masters learn from the capacity that the engine is broken
        }
        Map<String, ItemStatus> statuses = new TreeMap<>();
        try {
            remember(assigned.keySet(), wanted, deleted, section.incarnation());
            DowngradeGuard downgrades = new DowngradeGuard(engine, wanted);
            assigned.putAll(wanted);
            Map<String, InstanceEngine.Container> containers = engine.containers();
            imageVolumes.update(wanted, containers, now);
            superseded.step(section, assigned.keySet(), containers);
            unwatch(assigned, containers.keySet());
            dependencies.sampler().watch(engine.workload(), wanted, containers);
            List<InstanceItem> neighbours = instances(section, PREFIX).toList();
            Map<String, String> blocks = blocks(section);
            List<Runnable> independent = new ArrayList<>();
            for (InstanceItem one : wanted.values()) {
                String key = PREFIX + one.getId();
                var container = Optional.ofNullable(containers.get(one.getId()));
                Runnable step = () -> statuses.put(
                        key,
                        downgrades.explain(
                                one.getId(),
                                step(one, container, neighbours, Optional.ofNullable(blocks.get(key)), now)));
                if (startsIndependently(one, container)) {
                    independent.add(step);
                } else {
                    step.run();
                }
            }
            starts.runAll(independent);
            lifecycles.keySet().retainAll(wanted.keySet());
            shutdowns.remember(wanted.values(), containers.keySet());
            clean(assigned, deleted, containers, section.incarnation(), now);
        } catch (InstanceException e) {
            var failure = new LifecycleStatus.Outcome(ItemStatus.State.FAILED, String.valueOf(e.getMessage()));
            wanted.values()
                    .forEach(one ->
                            statuses.put(PREFIX + one.getId(), failure.of(one).build()));
        }
        statuses.replaceAll((key, status) -> imageVolumes.complete(key.substring(PREFIX.length()), status));
        report.items(source, statuses);
        return lifecycles.values().stream().anyMatch(InstanceLifecycle::isBusy) ? BUSY_POLL_INTERVAL : POLL_INTERVAL;
    }

    private ItemStatus step(
            InstanceItem one,
            Optional<InstanceEngine.Container> container,
            List<InstanceItem> neighbours,
            Optional<String> block,
            long now) {
        // A pass over hundreds of new instances takes minutes, in which they may be deleted.
        if (container.isEmpty() && desired.get(PREFIX + one.getId()).isEmpty()) {
            return new LifecycleStatus.Outcome(ItemStatus.State.PREPARING, "")
                    .of(one)
                    .build();
        }
        if (trashed.isBusy(one.getId())) {
            return new LifecycleStatus.Outcome(ItemStatus.State.PREPARING, "Shutting down first.")
                    .of(one)
                    .build();
        }
        InstanceLifecycle lifecycle = lifecycles.computeIfAbsent(
                one.getId(), _ -> new InstanceLifecycle(dependencies, starts, report::isMachineStopping));
        if (block.isEmpty()) {
            return lifecycle.step(one, container, neighbours, now);
        }
        InstanceItem stopped =
                one.toBuilder().setRunning(false).setShutdownSeconds(1).build();
        return lifecycle.step(stopped, container, neighbours, now).toBuilder()
                .setState(ItemStatus.State.FAILED)
                .setWhy(block.get() + " Restart it to let it run again.")
                .build();
    }

    /** Returns whether a container is to be started, and has no volume, lease or boot order that ties it to others. */
    private static boolean startsIndependently(InstanceItem one, Optional<InstanceEngine.Container> container) {
        return one.getRunning()
                && container.filter(InstanceEngine.Container::running).isEmpty()
                && !one.hasMachine()
                && !one.getSingleton()
                && one.getVolumesCount() == 0
                && one.getBootOrder() == 0;
    }

    /** Returns the blocks that still hold. One ends when its instance is restarted, stopped or gone. */
    private Map<String, String> blocks(DesiredState.Section section) {
        Map<String, String> blocks = dependencies.blocks().all();
        for (String key : List.copyOf(blocks.keySet())) {
            InstanceItem one =
                    section.items().getOrDefault(key, Item.getDefaultInstance()).getInstance();
            if (key.startsWith(PREFIX)
                    && (!one.getRunning() || dependencies.restarts().isPending(one.getId()))) {
                blocks.remove(key);
                try {
                    dependencies.blocks().remove(key);
                } catch (ProblemException e) {
                    LOG.debug("the block of {} stays on the disk", key, e);
                }
            }
        }
        return blocks;
    }

    private static Stream<InstanceItem> instances(DesiredState.Section section, String prefix) {
        return section.items().values().stream()
                .filter(item -> item.hasInstance() && item.getKey().startsWith(prefix))
                .map(Item::getInstance);
    }

    private Map<String, InstanceItem> own(Stream<InstanceItem> instances) {
        return instances
                .filter(one -> InstanceEngine.Workload.of(one) == engine.workload())
                .collect(Collectors.toMap(InstanceItem::getId, one -> one, (first, _) -> first, TreeMap::new));
    }

    private void unwatch(Map<String, InstanceItem> assigned, Set<String> there) throws InstanceException {
        Set<String> free = history.known();
        free.removeIf(id -> there.contains(id)
                && (!assigned.containsKey(id) || assigned.get(id).getSingleton()));
        try {
            dependencies.leases().watchdog().unwatch(free);
        } catch (IOException e) {
            throw new InstanceException("Cannot update the singleton watchdog on this worker: " + e.getMessage(), e);
        }
    }

    /**
     * A restored cluster may believe in a migration that this worker has completed long ago. The end of that assignment
     * must not count as a deletion, because the disk here is the only one.
     */
    private Set<String> toRecord(Set<String> assigned, Set<String> owned) {
        Set<String> known = history.known();
        return assigned.stream()
                .filter(instance -> owned.contains(instance) || !known.contains(instance))
                .collect(Collectors.toSet());
    }

    /** Tells a restored cluster where the disks are that it looks for, or that it has lost track of. */
    private void reportDisks(Map<String, InstanceItem> assigned, Set<String> present, long incarnation)
            throws InstanceException {
        Map<String, Boolean> disks = new HashMap<>();
        for (String instance : present) {
            if (!assigned.containsKey(instance) && !history.wasDeleted(instance, incarnation)) {
                disks.put(instance, true);
            }
        }
        for (InstanceItem one : assigned.values()) {
            if (one.getNeedsExistingDisk() && lifecycles.containsKey(one.getId())) {
                // A disk that was handed over may be out of date.
                boolean here = present.contains(one.getId()) || engine.hasFiles(one.getId());
                disks.put(one.getId(), here && !dependencies.marks().isInDoubt(one));
            }
        }
        // What an unfinished migration has left is deleted before a start.
        disks.replaceAll((instance, here) -> here && !dependencies.marks().wasOnlyReceived(instance));
        report.disks(source, disks);
    }

    private void remember(Set<String> assigned, Map<String, InstanceItem> owned, Set<String> deleted, long incarnation)
            throws InstanceException {
        // The end of an assignment stops a singleton, which is no exit if a restored cluster assigns it again.
        history.known().stream()
                .filter(id -> !owned.containsKey(id))
                .forEach(dependencies.exits().runs()::expectEnd);
        try {
            history.recordDisposable(owned.values().stream()
                    .filter(InstanceItem::getDisposable)
                    .map(InstanceItem::getId)
                    .collect(Collectors.toSet()));
            history.recordAssigned(toRecord(assigned, owned.keySet()), incarnation);
            history.recordAssigned(deleted, incarnation);
        } catch (IOException e) {
            throw new InstanceException("Disk error on this worker: " + e.getMessage(), e);
        }
    }

    /** A failed cleanup is only a warning, because it affects no instance. */
    private void clean(
            Map<String, InstanceItem> assigned,
            Set<String> deleted,
            Map<String, InstanceEngine.Container> containers,
            long incarnation,
            long now) {
        Set<String> there = containers.keySet();
        report.warnings(source + "/engine", there.isEmpty() ? List.of() : engine.warnings());
        try {
            report.items(source + "/trash", trashed.step(deleted, containers));
            Set<String> present = withLeftovers(there, assigned.keySet(), incarnation);
            present.removeAll(deleted);
            reportDisks(assigned, present, incarnation);
            remove(assigned.keySet(), present, incarnation, now);
            boolean settled = assigned.keySet().containsAll(present)
                    && assigned.values().stream().allMatch(one -> one.getError().isEmpty());
            if (settled && !wasSettled) {
                // The last pruning had to spare the images of containers that are gone now.
                kept = Optional.empty();
            }
            wasSettled = settled;
            // A container engine refuses to delete an image in use, but nothing protects a machine's ISO.
            if (settled || engine.workload() == InstanceEngine.Workload.CONTAINERS) {
                pruneImages(assigned, now);
            }
            trashed.eraseUnwanted(assigned.values(), now);
            // Until a master has answered, it is unknown which instances were deleted.
            if (settled && incarnation > 0) {
                forgetOthers(Stream.concat(assigned.keySet().stream(), deleted.stream())
                        .collect(Collectors.toSet()));
            }
        } catch (InstanceException | IOException e) {
            report.warnings(source, List.of(String.valueOf(e.getMessage())));
        }
    }

    /** Adds the former instances of which an interrupted rebuild, migration or deletion has left only files. */
    private Set<String> withLeftovers(Set<String> there, Set<String> assigned, long incarnation)
            throws InstanceException {
        Set<String> present = new TreeSet<>(there);
        Set<String> gone = history.known();
        gone.removeAll(assigned);
        gone.removeAll(there);
        for (String instance : gone) {
            if (engine.hasFiles(instance)
                    || (history.wasDeleted(instance, incarnation) && engine.hasRemains(instance))) {
                present.add(instance);
            }
        }
        return present;
    }

    private void forgetOthers(Set<String> assigned) throws InstanceException, IOException {
        for (String instance : history.known()) {
            if (!assigned.contains(instance)) {
                dependencies.marks().clear(instance);
                dependencies.boot().forget(instance);
            }
        }
        history.keepOnly(assigned);
    }

    private void remove(Set<String> assigned, Set<String> there, long incarnation, long now) throws InstanceException {
        Set<String> unnamed = new TreeSet<>(there);
        unnamed.removeAll(assigned);
        List<String> forgotten = unnamed.stream()
                .filter(each -> !history.wasDeleted(each, incarnation))
                .toList();
        // Until a master has answered, a deletion cannot be told from a restore.
        report.warnings(
                source, forgotten.isEmpty() || incarnation == 0 ? List.of() : List.of(orphanWarning(forgotten)));
        forgotten.forEach(unnamed::remove);
        for (String instance : grace.expired(unnamed, now)) {
            if (shutdowns.hasShutDown(instance) && dependencies.marks().tryLock(instance)) {
                try {
                    engine.remove(instance);
                } finally {
                    dependencies.marks().unlock(instance);
                }
            }
        }
    }

    private String orphanWarning(List<String> forgotten) {
        String names = forgotten.stream().map(each -> "covey-" + each).collect(Collectors.joining(", "));
        return switch (engine.workload()) {
            case CONTAINERS ->
                "The cluster was restored and has no record of these containers on this worker: %s. If one belongs to a blocked instance, see 'covey instance list'. Otherwise save any data you need, then delete them with podman or docker."
                        .formatted(names);
            case MACHINES ->
                "The cluster was restored and has no record of these virtual machines on this worker: %s. See docs/guests.md#after-a-restore-of-the-cluster."
                        .formatted(names);
        };
    }

    private Set<String> standbyImages() {
        return engine.workload() == InstanceEngine.Workload.CONTAINERS
                ? StandbyImages.wanted(desired).keySet()
                : Set.of();
    }

    /** A worker without instances asks its engine only when it no longer needs an image. */
    private void pruneStandbyImages() {
        Set<String> digests = standbyImages();
        try {
            if (engine.isAvailable() && !digests.containsAll(kept.orElse(Set.of()))) {
                engine.keepImages(digests);
            }
            kept = Optional.of(digests);
        } catch (InstanceException e) {
            LOG.warn("cannot delete unused images: {}", e.getMessage());
        }
    }

    /** Deletes an image once its last instance is gone. */
    private void pruneImages(Map<String, InstanceItem> assigned, long now) throws InstanceException {
        Set<String> digests = Stream.concat(
                        assigned.values().stream().map(InstanceItem::getImage), standbyImages().stream())
                .collect(Collectors.toSet());
        if (!kept.equals(Optional.of(digests)) || now - prunedAt >= PRUNE_INTERVAL.toNanos()) {
            engine.keepImages(digests);
            prunedAt = now;
            kept = Optional.of(digests);
        }
        // The target of a migration may be downloading an image, too.
        dependencies
                .images()
                .keepOnly(assigned.values().stream()
                        .filter(one -> !lifecycles.containsKey(one.getId())
                                || lifecycles.get(one.getId()).awaitsImage())
                        .flatMap(one -> Stream.concat(
                                Stream.of(one.getImage()),
                                Stream.concat(
                                                one.getLayersList().stream(),
                                                one.getFilesList().stream().map(FilesItem::getArchive))
                                        .map(Content::getDigest)))
                        .collect(Collectors.toSet()));
    }
}
