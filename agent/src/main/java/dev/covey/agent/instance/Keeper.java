package dev.covey.agent.instance;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.covey.agent.desired.Desired;
import dev.covey.agent.leash.Permits;
import dev.covey.agent.report.Report;
import dev.covey.agent.session.MasterBook;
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
public final class Keeper implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    static final String PREFIX = "instance/";
    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /**
     * How long an instance must stay unassigned, while connected to a master, before its disk is
     * deleted. Lost or outdated assignments must not destroy data.
     */
    private static final Duration CERTAINTY = Duration.ofSeconds(10);

    private final Desired desired;
    private final Engine engine;
    private final ImageSupply images;
    private final Supplier<Capacity> capacity;
    private final BooleanSupplier inTouch;
    private final Restarts restarts;
    private final Permits permits;
    private final Gauge gauge;
    private final Disks disks;
    private final Report report;
    private final NamedInstances named;
    private final Map<String, Trouble> troubles = new HashMap<>();
    private final Map<String, Long> unnamedSince = new HashMap<>();

    /** The instances that were running at the last check. */
    private final Set<String> started = new HashSet<>();

    private final Set<String> awaited = new HashSet<>();

    /** Instances known never to have run here. They have no data, so masters may move them. */
    private final Set<String> neverStarted = new HashSet<>();

    /** The images kept by the last pruning; empty before this agent's first one. */
    private Optional<Set<String>> kept = Optional.empty();

    /** An instance's last failure and the time of the next attempt. */
    private record Trouble(String why, Duration pause, long retryAt) {
        Trouble again(String reason, long now) {
            Duration longer = pause.multipliedBy(2);
            Duration next = longer.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : longer;
            return new Trouble(reason, next, now + next.toNanos());
        }
    }

    /**
     * The reconciler's dependencies.
     *
     * @param capacity the machine's resources
     * @param inTouch whether a master acknowledges this node's heartbeats
     * @param restarts restarts that users have requested
     * @param permits decides which singletons may run
     * @param gauge samples the instances' load
     * @param disks enforces disk limits
     */
    public record Ports(
            Engine engine,
            ImageSupply images,
            Supplier<Capacity> capacity,
            BooleanSupplier inTouch,
            Restarts restarts,
            Permits permits,
            Gauge gauge,
            Disks disks) {}

    /**
     * Creates a reconciler.
     *
     * @param memory persists which instances were assigned
     */
    public Keeper(Desired desired, Ports ports, Report report, MasterBook.Shelf memory) {
        this.desired = desired;
        this.engine = ports.engine();
        this.images = ports.images();
        this.capacity = ports.capacity();
        this.inTouch = ports.inTouch();
        this.restarts = ports.restarts();
        this.permits = ports.permits();
        this.gauge = ports.gauge();
        this.disks = ports.disks();
        this.report = report;
        this.named = new NamedInstances(memory);
    }

    @Override
    public Duration step(long now) {
        boolean there = engine.isThere();
        report.capacity(
                capacity.get().toBuilder()
                        .setContainers(there)
                        .setLeash(there && permits.leash().isThere())
                        .build());
        Map<String, InstanceItem> wanted = new TreeMap<>();
        Desired.Section section = desired.below(PREFIX);
        for (Item item : section.items().values()) {
            wanted.put(item.getInstance().getId(), item.getInstance());
        }
        permits.want(
                wanted.values().stream()
                        .filter(InstanceItem::getSingleton)
                        .map(InstanceItem::getId)
                        .collect(toSet()));
        if (wanted.isEmpty() && (named.isEmpty() || !there)) {
            report.items(PREFIX, Map.of());
            return IDLE;
        }
        Map<String, ItemStatus> statuses = new TreeMap<>();
        try {
            remember(wanted.keySet(), section.said());
            Map<String, Engine.Container> containers = engine.containers();
            letGo(containers.keySet());
            gauge.watch(wanted, containers);
            for (InstanceItem one : wanted.values()) {
                statuses.put(PREFIX + one.getId(), keep(one, containers, now));
            }
            clean(wanted, containers.keySet(), section.said(), now);
        } catch (EngineException e) {
            String why = String.valueOf(e.getMessage());
            wanted.values()
                    .forEach(o -> statuses.put(PREFIX + o.getId(), status(o, "failed", why)));
        }
        report.items(PREFIX, statuses);
        return LOOK;
    }

    /** A failed cleanup is only a warning, because it affects no instance. */
    private void clean(Map<String, InstanceItem> wanted, Set<String> there, long said, long now) {
        try {
            remove(wanted.keySet(), there, said, now);
            boolean told = wanted.values().stream().allMatch(one -> one.getTrouble().isEmpty());
            if (told && wanted.keySet().containsAll(there)) {
                tidy(wanted);
                named.keepOnly(wanted.keySet());
            }
        } catch (EngineException | IOException e) {
            report.warnings("instances", List.of(String.valueOf(e.getMessage())));
        }
    }

    private ItemStatus keep(InstanceItem one, Map<String, Engine.Container> containers, long now) {
        Optional.ofNullable(containers.get(one.getId()))
                .filter(Engine.Container::running)
                .ifPresent(_ -> neverStarted.remove(one.getId()));
        Trouble before = troubles.get(one.getId());
        var again = restarts.take(one.getId());
        if (before != null && now - before.retryAt() < 0 && again.isEmpty()) {
            return failed(one, before.why());
        }
        try {
            var container = Optional.ofNullable(containers.get(one.getId()));
            if (again.isPresent()) {
                container = stopped(one, container, again.get());
            }
            String state = bring(one, container);
            boolean lately = before != null && now - before.retryAt() < LONGEST_PAUSE.toNanos();
            if (!lately) {
                troubles.remove(one.getId()); // until now, a new crash increased the backoff
            }
            return status(one, state, why(state));
        } catch (EngineException e) {
            String why = String.valueOf(e.getMessage());
            LOG.warn("instance {} is not running: {}", one.getName(), why);
            Trouble first = new Trouble(why, FIRST_PAUSE, now + FIRST_PAUSE.toNanos());
            troubles.put(one.getId(), before == null ? first : before.again(why, now));
            return failed(one, why);
        }
    }

    private ItemStatus failed(InstanceItem one, String why) {
        return status(one, neverStarted.contains(one.getId()) ? "unstartable" : "failed", why);
    }

    /** Stops an instance whose restart was requested. */
    private Optional<Engine.Container> stopped(
            InstanceItem one, Optional<Engine.Container> container, CompletableFuture<String> asked)
            throws EngineException {
        asked.complete(one.getRunning() ? "" : "The instance is stopped. Start it instead.");
        if (!one.getRunning()) {
            return container;
        }
        started.remove(one.getId());
        if (container.isPresent()) {
            engine.stop(one.getId());
        }
        return container.map(before -> new Engine.Container(before.id(), false, before.exitCode()));
    }

    /** Moves an instance towards its desired state and returns the resulting state. */
    private String bring(InstanceItem one, Optional<Engine.Container> container)
            throws EngineException {
        if (!one.getTrouble().isEmpty()) {
            throw new EngineException(one.getTrouble());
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
        boolean running = container.map(Engine.Container::running).orElse(false);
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
            throw new EngineException(
                    "It ended with %s and is started again."
                            .formatted(
                                    container.map(Engine.Container::exitReason).orElse("code 0")));
        }
        if (running) {
            started.remove(one.getId()); // so that a quota stop is not taken for a crash
            disks.keepWithin(one);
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
    private boolean mayRun(String instance, Optional<Engine.Container> known)
            throws EngineException {
        Engine.Container container =
                known.isPresent() ? known.get() : engine.containers().get(instance);
        if (container == null) {
            return false;
        }
        try {
            return permits.holds(instance, container.id());
        } catch (IOException e) {
            if (container.running()) {
                engine.stop(instance);
            }
            throw new EngineException(
                    "The singleton watchdog is unavailable on this worker: " + e.getMessage(), e);
        }
    }

    private void letGo(Set<String> containers) throws EngineException {
        try {
            permits.leash().holdOnly(containers);
        } catch (IOException e) {
            throw new EngineException(
                    "Cannot update the singleton watchdog on this worker: " + e.getMessage(), e);
        }
    }

    private void remember(Set<String> wanted, long said) throws EngineException {
        try {
            named.name(wanted, said);
        } catch (IOException e) {
            throw new EngineException("Disk error on this worker: " + e.getMessage(), e);
        }
    }

    private void remove(Set<String> wanted, Set<String> there, long said, long now)
            throws EngineException {
        Set<String> unnamed = new TreeSet<>(there);
        unnamed.removeAll(wanted);
        List<String> forgotten =
                unnamed.stream().filter(each -> !named.wasDeleted(each, said)).toList();
        report.warnings("instances", forgotten.isEmpty() ? List.of() : List.of(left(forgotten)));
        forgotten.forEach(unnamed::remove);
        if (!inTouch.getAsBoolean()) {
            unnamedSince.clear();
            return;
        }
        unnamedSince.keySet().retainAll(unnamed);
        for (String instance : unnamed) {
            long since = unnamedSince.computeIfAbsent(instance, _ -> now);
            if (now - since >= CERTAINTY.toNanos()) {
                engine.remove(instance);
            }
        }
    }

    private static String left(List<String> forgotten) {
        return "The cluster was restored and has no record of these containers on this worker: %s. Save any data you need, then delete them with podman or docker."
                .formatted(forgotten.stream().map(each -> "covey-" + each).collect(joining(", ")));
    }

    /** Deletes an image once its last container is gone. */
    private void tidy(Map<String, InstanceItem> wanted) throws EngineException {
        Set<String> digests = new HashSet<>();
        wanted.values().forEach(one -> digests.add(one.getImage()));
        if (!kept.equals(Optional.of(digests))) {
            engine.keepImages(digests);
            kept = Optional.of(digests);
        }
        images.keepOnly(awaited);
        troubles.keySet().retainAll(wanted.keySet());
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
