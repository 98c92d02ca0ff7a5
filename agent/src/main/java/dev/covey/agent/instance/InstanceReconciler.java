package dev.covey.agent.instance;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.covey.agent.desired.DesiredState;
import dev.covey.agent.report.StatusReporter;
import dev.covey.agent.session.MasterAddressBook;
import dev.covey.agent.watchdog.SingletonLeases;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles this worker's containers with its assigned instances, retrying failures with
 * exponential backoff. Not thread-safe.
 */
public final class InstanceReconciler implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);
    static final String PREFIX = "instance/";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /**
     * How long an instance must stay unassigned, while connected to a master, before its disk is
     * deleted. Lost or outdated assignments must not destroy data.
     */
    private static final Duration DELETION_GRACE = Duration.ofSeconds(10);

    private final DesiredState desired;
    private final InstanceEngine engine;
    private final ImageFetcher images;
    private final Supplier<Capacity> capacity;
    private final BooleanSupplier connected;
    private final RestartRequests restarts;
    private final SingletonLeases leases;
    private final InstanceLoadSampler sampler;
    private final DiskQuotaEnforcer disks;
    private final StatusReporter report;
    private final AssignmentHistory history;
    private final Map<String, RetryState> retries = new HashMap<>();
    private final Map<String, Long> unassignedSince = new HashMap<>();

    /** The instances that were running at the last check. */
    private final Set<String> started = new HashSet<>();

    private final Set<String> awaited = new HashSet<>();

    /** Instances known never to have run here. They have no data, so masters may move them. */
    private final Set<String> neverStarted = new HashSet<>();

    /** The images kept by the last pruning; empty before this agent's first one. */
    private Optional<Set<String>> kept = Optional.empty();

    /** An instance's last failure and the time of the next attempt. */
    private record RetryState(String why, Duration pause, long retryAt) {
        RetryState again(String reason, long now) {
            Duration longer = pause.multipliedBy(2);
            Duration next = longer.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : longer;
            return new RetryState(reason, next, now + next.toNanos());
        }
    }

    /**
     * The reconciler's dependencies.
     *
     * @param capacity the machine's resources
     * @param inTouch whether a master acknowledges this node's heartbeats
     * @param restarts restarts that users have requested
     * @param leases decides which singletons may run
     * @param sampler samples the instances' load
     * @param disks enforces disk limits
     */
    public record Ports(
            InstanceEngine engine,
            ImageFetcher images,
            Supplier<Capacity> capacity,
            BooleanSupplier inTouch,
            RestartRequests restarts,
            SingletonLeases leases,
            InstanceLoadSampler sampler,
            DiskQuotaEnforcer disks) {}

    /**
     * Creates a reconciler.
     *
     * @param memory persists which instances were assigned
     */
    public InstanceReconciler(
            DesiredState desired,
            Ports ports,
            StatusReporter report,
            MasterAddressBook.TextStorage memory) {
        this.desired = desired;
        this.engine = ports.engine();
        this.images = ports.images();
        this.capacity = ports.capacity();
        this.connected = ports.inTouch();
        this.restarts = ports.restarts();
        this.leases = ports.leases();
        this.sampler = ports.sampler();
        this.disks = ports.disks();
        this.report = report;
        this.history = new AssignmentHistory(memory);
    }

    @Override
    public Duration step(long now) {
        boolean there = engine.isAvailable();
        report.capacity(
                capacity.get().toBuilder()
                        .setContainers(there)
                        .setLeash(there && leases.watchdog().isAvailable())
                        .build());
        Map<String, InstanceItem> wanted = new TreeMap<>();
        DesiredState.Section section = desired.withPrefix(PREFIX);
        for (Item item : section.items().values()) {
            wanted.put(item.getInstance().getId(), item.getInstance());
        }
        leases.setDesired(
                wanted.values().stream()
                        .filter(InstanceItem::getSingleton)
                        .map(InstanceItem::getId)
                        .collect(toSet()));
        if (wanted.isEmpty() && (history.isEmpty() || !there)) {
            report.items(PREFIX, Map.of());
            return IDLE;
        }
        Map<String, ItemStatus> statuses = new TreeMap<>();
        try {
            remember(wanted.keySet(), section.said());
            Map<String, InstanceEngine.Container> containers = engine.containers();
            unwatchRemoved(containers.keySet());
            sampler.watch(wanted, containers);
            for (InstanceItem one : wanted.values()) {
                statuses.put(PREFIX + one.getId(), reconcile(one, containers, now));
            }
            clean(wanted, containers.keySet(), section.said(), now);
        } catch (InstanceException e) {
            String why = String.valueOf(e.getMessage());
            wanted.values()
                    .forEach(o -> statuses.put(PREFIX + o.getId(), status(o, "failed", why)));
        }
        report.items(PREFIX, statuses);
        return POLL_INTERVAL;
    }

    /** A failed cleanup is only a warning, because it affects no instance. */
    private void clean(Map<String, InstanceItem> wanted, Set<String> there, long said, long now) {
        try {
            remove(wanted.keySet(), there, said, now);
            boolean told = wanted.values().stream().allMatch(one -> one.getTrouble().isEmpty());
            if (told && wanted.keySet().containsAll(there)) {
                pruneImages(wanted);
                history.keepOnly(wanted.keySet());
            }
        } catch (InstanceException | IOException e) {
            report.warnings("instances", List.of(String.valueOf(e.getMessage())));
        }
    }

    private ItemStatus reconcile(
            InstanceItem one, Map<String, InstanceEngine.Container> containers, long now) {
        Optional.ofNullable(containers.get(one.getId()))
                .filter(InstanceEngine.Container::running)
                .ifPresent(_ -> neverStarted.remove(one.getId()));
        RetryState before = retries.get(one.getId());
        var again = restarts.take(one.getId());
        if (before != null && now - before.retryAt() < 0 && again.isEmpty()) {
            return failed(one, before.why());
        }
        try {
            var container = Optional.ofNullable(containers.get(one.getId()));
            if (again.isPresent()) {
                container = stopForRestart(one, container, again.get());
            }
            String state = converge(one, container);
            boolean lately = before != null && now - before.retryAt() < MAX_PAUSE.toNanos();
            if (!lately) {
                retries.remove(one.getId()); // until now, a new crash increased the backoff
            }
            return status(one, state, why(state));
        } catch (InstanceException e) {
            String why = String.valueOf(e.getMessage());
            LOG.warn("instance {} is not running: {}", one.getName(), why);
            RetryState first = new RetryState(why, FIRST_PAUSE, now + FIRST_PAUSE.toNanos());
            retries.put(one.getId(), before == null ? first : before.again(why, now));
            return failed(one, why);
        }
    }

    private ItemStatus failed(InstanceItem one, String why) {
        return status(one, neverStarted.contains(one.getId()) ? "unstartable" : "failed", why);
    }

    /** Stops an instance whose restart was requested. */
    private Optional<InstanceEngine.Container> stopForRestart(
            InstanceItem one,
            Optional<InstanceEngine.Container> container,
            CompletableFuture<String> asked)
            throws InstanceException {
        asked.complete(one.getRunning() ? "" : "The instance is stopped. Start it instead.");
        if (!one.getRunning()) {
            return container;
        }
        started.remove(one.getId());
        if (container.isPresent()) {
            engine.stop(one.getId());
        }
        return container.map(
                before -> new InstanceEngine.Container(before.id(), false, before.exitCode()));
    }

    /** Moves an instance towards its desired state and returns the resulting state. */
    private String converge(InstanceItem one, Optional<InstanceEngine.Container> container)
            throws InstanceException {
        if (!one.getTrouble().isEmpty()) {
            throw new InstanceException(one.getTrouble());
        }
        if (container.isEmpty()) {
            neverStarted.add(one.getId());
            if (!engine.hasImage(one.getImage())) {
                Optional<Path> content = images.get(one.getImage(), one.getImageLength());
                if (content.isEmpty()) {
                    awaited.add(one.getImage());
                    return "preparing";
                }
                engine.load(one.getImage(), one.getLayout(), content.get());
                awaited.remove(one.getImage());
            }
            engine.create(one);
        }
        boolean running = container.map(InstanceEngine.Container::running).orElse(false);
        if (!one.getRunning()) {
            started.remove(one.getId());
            if (running) {
                engine.stop(one.getId());
            }
            return "stopped";
        }
        if (one.getSingleton() && !mayRun(one.getId(), container)) {
            started.remove(one.getId());
            return "waiting";
        }
        if (!running && started.remove(one.getId())) {
            throw new InstanceException(
                    "It ended with %s and is started again."
                            .formatted(
                                    container
                                            .map(InstanceEngine.Container::exitReason)
                                            .orElse("code 0")));
        }
        if (running) {
            started.remove(one.getId()); // so that a quota stop is not taken for a crash
            disks.enforce(one);
        } else {
            engine.start(one.getId());
        }
        started.add(one.getId());
        neverStarted.remove(one.getId());
        return "active";
    }

    private static String why(String state) {
        return switch (state) {
            case "preparing" -> "Downloading the image.";
            case "waiting" ->
                    "Waiting for the masters to confirm that the instance runs nowhere else.";
            default -> "";
        };
    }

    /** A singleton may run only under the watchdog. */
    private boolean mayRun(String instance, Optional<InstanceEngine.Container> known)
            throws InstanceException {
        InstanceEngine.Container container =
                known.isPresent() ? known.get() : engine.containers().get(instance);
        if (container == null) {
            return false;
        }
        try {
            return leases.watchAndCheck(instance, container.id());
        } catch (IOException e) {
            if (container.running()) {
                engine.stop(instance);
            }
            throw new InstanceException(
                    "The singleton watchdog is unavailable on this worker: " + e.getMessage(), e);
        }
    }

    private void unwatchRemoved(Set<String> containers) throws InstanceException {
        try {
            leases.watchdog().watchOnly(containers);
        } catch (IOException e) {
            throw new InstanceException(
                    "Cannot update the singleton watchdog on this worker: " + e.getMessage(), e);
        }
    }

    private void remember(Set<String> wanted, long said) throws InstanceException {
        try {
            history.recordAssigned(wanted, said);
        } catch (IOException e) {
            throw new InstanceException("Disk error on this worker: " + e.getMessage(), e);
        }
    }

    private void remove(Set<String> wanted, Set<String> there, long said, long now)
            throws InstanceException {
        Set<String> unnamed = new TreeSet<>(there);
        unnamed.removeAll(wanted);
        List<String> forgotten =
                unnamed.stream().filter(each -> !history.wasDeleted(each, said)).toList();
        report.warnings(
                "instances", forgotten.isEmpty() ? List.of() : List.of(orphanWarning(forgotten)));
        forgotten.forEach(unnamed::remove);
        if (!connected.getAsBoolean()) {
            unassignedSince.clear();
            return;
        }
        unassignedSince.keySet().retainAll(unnamed);
        for (String instance : unnamed) {
            long since = unassignedSince.computeIfAbsent(instance, _ -> now);
            if (now - since >= DELETION_GRACE.toNanos()) {
                engine.remove(instance);
            }
        }
    }

    private static String orphanWarning(List<String> forgotten) {
        return "The cluster was restored and has no record of these containers on this worker: %s. Save any data you need, then delete them with podman or docker."
                .formatted(forgotten.stream().map(each -> "covey-" + each).collect(joining(", ")));
    }

    /** Deletes an image once its last container is gone. */
    private void pruneImages(Map<String, InstanceItem> wanted) throws InstanceException {
        Set<String> digests = new HashSet<>();
        wanted.values().forEach(one -> digests.add(one.getImage()));
        if (!kept.equals(Optional.of(digests))) {
            engine.keepImages(digests);
            kept = Optional.of(digests);
        }
        images.keepOnly(awaited);
        retries.keySet().retainAll(wanted.keySet());
        started.retainAll(wanted.keySet());
        neverStarted.retainAll(wanted.keySet());
    }

    private static ItemStatus status(InstanceItem one, String state, String why) {
        return ItemStatus.newBuilder()
                .setKey(PREFIX + one.getId())
                .setGeneration(one.getGeneration())
                .setState(state)
                .setWhy(why)
                .build();
    }
}
