package dev.covey.simulation.worker;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceEngine.Container;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.RootTrash;
import dev.covey.agent.guests.watchdog.SingletonWatchdog;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.time.SingletonTimeouts;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.time.VirtualTimeScheduler;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.InstanceItem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The containers of one machine, which go on whatever becomes of the agent, and a watchdog that ends singletons as late
 * as it may. For one thread.
 */
public final class SimulatedContainers implements InstanceEngine, ImageFetcher, SingletonWatchdog {

    /** What every machine has. */
    public static final Capacity CAPACITY = Capacity.newBuilder()
            .setCpuMillis(8000)
            .setMemoryBytes(16L << 30)
            .setDiskBytes(100L << 30)
            .setBalancer(true)
            .setContainers(true)
            .setWatchdog(true)
            .build();

    /** What is not permitted at all is found at the next look. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Just before it must have happened. */
    private static final Duration GRACE = SingletonTimeouts.STOP_MARGIN.minusMillis(1);

    private static final Duration LATE_CRASH_AFTER = Duration.ofSeconds(7);
    private static final Duration CRASH_AFTER = Duration.ofMillis(500);

    private final String machine;
    private final VirtualTimeScheduler scheduler;
    private final NodeClock clock;
    private final SimulationTrace trace;
    private final TraceNames names;
    private final SingletonOverlapDetector detector;
    private final AvailabilityTracker tracker;
    private final SimulatedVolumes volumes;
    private final Map<String, Boolean> containers = new TreeMap<>();
    private final Set<String> tied = new HashSet<>();
    private final Map<String, Long> until = new HashMap<>();
    private final Map<String, InstanceItem> startedWith = new HashMap<>();
    private final Map<String, InstanceItem> createdWith = new HashMap<>();
    private final Set<String> crashed = new HashSet<>();

    /** The containers that have not run since they were created. */
    private final Set<String> unused = new HashSet<>();

    private boolean movesData = true;
    private Capacity capacity = CAPACITY;
    private Duration delay = Duration.ZERO;
    private int boots;
    private Damage pending = Damage.NONE;
    private boolean installed;
    private Damage damage = Damage.NONE;

    /** What an update breaks. */
    public enum Damage {
        NONE,
        /** The command that reboots the machine succeeds, and does nothing. */
        REBOOT,
        /** The containers end, and none starts any more. The engine still answers. */
        RUNTIME,
        /** The engine answers no more after the next boot. */
        ENGINE
    }

    /** The containers of a machine, of which there are none yet. */
    public SimulatedContainers(
            String machine,
            VirtualTimeScheduler scheduler,
            NodeClock clock,
            SimulationTrace trace,
            TraceNames names,
            SingletonOverlapDetector detector,
            AvailabilityTracker tracker,
            SimulatedVolumes volumes) {
        this.volumes = volumes;
        this.machine = machine;
        this.scheduler = scheduler;
        this.clock = clock;
        this.trace = trace;
        this.names = names;
        this.detector = detector;
        this.tracker = tracker;
    }

    /** The data on its disk. */
    public SimulatedVolumes volumes() {
        return volumes;
    }

    Capacity capacity() {
        return capacity;
    }

    /** Lets private networks extend to this machine, from its agent's next start on. */
    public void enableTunnels() {
        byte[] key = HexFormat.of().parseHex(Sha256Digests.hex(machine));
        capacity = capacity.toBuilder()
                .setTunnelKey(Base64.getEncoder().encodeToString(key))
                .build();
    }

    /** A word that changes with each boot. */
    public String boot() {
        return Integer.toString(boots);
    }

    /** The instances that run here now. */
    public Set<String> running() {
        Set<String> running = new TreeSet<>();
        containers.forEach((instance, runs) -> {
            if (runs) {
                running.add(instance);
            }
        });
        return running;
    }

    /** Has the watchdog be late by so much, which it must never be. */
    public void delay(Duration late) {
        delay = late;
    }

    /** Sets whether it has the programs with which it moves the data of a VOLUME into a volume. */
    public void setMovesData(boolean able) {
        movesData = able;
    }

    /** Everything stops; the disks stay. */
    public void losePower() {
        boots++;
        damage = damage == Damage.NONE && installed ? pending : damage;
        running().forEach(instance -> tracker.now(machine, instance, false));
        running().forEach(volumes::close);
        containers.replaceAll((_, _) -> false);
        detector.none(machine);
        tied.clear();
        until.clear();
    }

    /** Gives a container its present environment, as a restart does. */
    public void applySettings(String instance) {
        startedWith.remove(instance);
    }

    private void put(String instance, boolean runs, String what) {
        if (runs != Boolean.TRUE.equals(containers.put(instance, runs))) {
            String name = names.of(GuestKinds.INSTANCE, instance);
            trace.say("machine " + machine, what + " " + name);
            tracker.now(machine, instance, runs);
            if (!runs) {
                volumes.close(instance);
            }
            if (tied.contains(instance)) {
                detector.now(machine, instance, runs);
            }
        }
    }

    private void evaluate() {
        for (String instance : tied.stream().sorted().toList()) {
            if (Boolean.TRUE.equals(containers.get(instance))) {
                Duration left = Duration.ofNanos(until.getOrDefault(instance, clock.nanos()) - clock.nanos())
                        .plus(until.containsKey(instance) ? GRACE : POLL_INTERVAL)
                        .plus(delay)
                        .plusNanos(1000); // for what is lost when clocks are converted
                long deadline = until.getOrDefault(instance, 0L);
                scheduler.after(clock.truly(left), machine + " watchdog", () -> pull(instance, deadline));
            }
        }
    }

    /** Looks again if the lease is still the same, and the clock has been running slower than expected. */
    private void pull(String instance, long deadline) {
        long end = until.containsKey(instance) ? until.get(instance) + GRACE.toNanos() : 0;
        Duration left = Duration.ofNanos(end - clock.nanos()).plus(delay);
        if (!tied.contains(instance)) {
            return;
        }
        if (!left.isPositive()) {
            put(instance, false, "its watchdog ends");
        } else if (deadline == until.getOrDefault(instance, 0L)) {
            scheduler.after(clock.truly(left.plusNanos(1000)), machine + " watchdog", () -> pull(instance, deadline));
        }
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public Map<String, Long> leaseDeadlines() {
        return Map.copyOf(until);
    }

    @Override
    public boolean updateLeases(Map<String, Long> now) {
        until.clear();
        until.putAll(now);
        evaluate();
        return true;
    }

    @Override
    public void watch(String instance, String container) {
        if (tied.add(instance)) {
            evaluate();
        }
    }

    @Override
    public void unwatch(Set<String> instances) {
        tied.removeAll(instances);
    }

    @Override
    public Map<String, Container> containers() {
        Map<String, Container> all = new HashMap<>();
        containers.forEach((id, runs) ->
                all.put(id, new Container("of-" + id, runs, crashed.contains(id) ? 1 : 0).declaring(imageVolumes(id))));
        return all;
    }

    private ImageVolumes imageVolumes(String instance) {
        InstanceItem container = created(instance);
        List<String> unmoved = volumes.unmovedPaths(container);
        return new ImageVolumes(volumes.imagePaths(container), unmoved, !unmoved.isEmpty() && isFresh(instance));
    }

    private boolean isFresh(String instance) {
        return unused.contains(instance) && !volumes.hasOwnData(created(instance));
    }

    @Override
    public OptionalLong movableBytes(String instance) {
        return movesData ? OptionalLong.of(isFresh(instance) ? 0 : 1) : OptionalLong.empty();
    }

    @Override
    public Optional<RootTrash> trash() {
        return Optional.of(volumes.roots());
    }

    private InstanceItem created(String instance) {
        return createdWith.getOrDefault(instance, InstanceItem.getDefaultInstance());
    }

    @Override
    public Map<String, Long> written() {
        return Map.of();
    }

    @Override
    public Workload workload() {
        return Workload.CONTAINERS;
    }

    @Override
    public boolean needsImage(InstanceItem instance) {
        return false;
    }

    @Override
    public Optional<String> whyNotReady(InstanceItem instance) {
        return volumes.whyNotReady(instance);
    }

    @Override
    public boolean isOutdated(InstanceItem instance) {
        InstanceItem old = created(instance.getId());
        return needsNewRoot(instance) || !mounts(old).equals(mounts(instance));
    }

    boolean needsNewRoot(InstanceItem instance) {
        InstanceItem old = created(instance.getId());
        return !old.getImage().equals(instance.getImage())
                || old.getUpdatedAtMillis() != instance.getUpdatedAtMillis()
                || !SimulatedRoots.idOf(old).equals(SimulatedRoots.idOf(instance));
    }

    private static List<String> mounts(InstanceItem instance) {
        return instance.getVolumesList().stream()
                .map(volume -> volume.getId() + volume.getPath())
                .toList();
    }

    @Override
    public Optional<InstanceItem> newerVersion(InstanceItem assigned) {
        return Optional.of(created(assigned.getId()))
                .filter(old -> assigned.getVersion() > 0 && old.getUpdatedAtMillis() > assigned.getUpdatedAtMillis());
    }

    @Override
    public void rebuild(InstanceItem instance) {
        if (needsNewRoot(instance)) {
            volumes.replaceRoot(created(instance.getId()), instance);
        }
        create(instance);
    }

    @Override
    public Details update(InstanceItem instance) {
        if (created(instance.getId()).getUpdatedAtMillis() != instance.getUpdatedAtMillis()) {
            return new Details(List.of(Details.VERSION), List.of());
        }
        InstanceItem started = startedWith.computeIfAbsent(instance.getId(), _ -> instance);
        if (InstanceEngine.hasRotatedSecret(started, instance)) {
            return Details.RESTART;
        }
        return started.getEnvironmentList().equals(instance.getEnvironmentList())
                ? Details.NONE
                : new Details(List.of("environment"), List.of());
    }

    @Override
    public void load(String digest, String layout, Path content) {}

    @Override
    public void create(InstanceItem instance) {
        containers.put(instance.getId(), false);
        createdWith.put(instance.getId(), instance);
        unused.add(instance.getId());
        volumes.roots().load(instance);
    }

    @Override
    public void start(InstanceItem instance) throws InstanceException {
        if (damage == Damage.RUNTIME || damage == Damage.ENGINE) {
            throw new InstanceException("Cannot start the container: runc failed.");
        }
        startedWith.put(instance.getId(), instance);
        put(instance.getId(), true, "starts");
        unused.remove(instance.getId());
        volumes.open(instance);
        crashed.remove(instance.getId());
        if (volumes.crashes(instance)) {
            scheduler.after(
                    volumes.crashesLate(instance) ? LATE_CRASH_AFTER : CRASH_AFTER,
                    machine + " engine",
                    () -> crash(instance.getId()));
        }
        evaluate();
    }

    private void crash(String instance) {
        if (running().contains(instance) && volumes.crashes(created(instance))) {
            crashed.add(instance);
            put(instance, false, "sees the crash of");
        }
    }

    @Override
    public void stop(String instance, int timeoutSeconds) {
        if (containers.containsKey(instance)) {
            put(instance, false, "stops");
        }
    }

    @Override
    public void remove(String instance) {
        put(instance, false, "stops");
        containers.remove(instance);
        Optional.ofNullable(createdWith.remove(instance)).ifPresent(volumes::deleteOwnDisk);
        crashed.remove(instance);
        unused.remove(instance);
        trace.say("machine " + machine, "deletes " + names.of(GuestKinds.INSTANCE, instance));
    }

    @Override
    public void keepImages(Set<String> digests) {}

    @Override
    public Optional<Path> get(String digest, long bytes) {
        return Optional.of(Path.of(digest));
    }

    @Override
    public void keepOnly(Set<String> digests) {}

    /** Sets what the next update does, and repairs what an earlier one has done. */
    public void offerUpdate(Damage next) {
        pending = next;
        damage = Damage.NONE;
        installed = false;
    }

    /** Installs the update that is on offer. */
    public void installUpdates() {
        installed = true;
        if (pending == Damage.RUNTIME) {
            damage = pending;
            running().forEach(instance -> put(instance, false, "sees the crash of"));
        }
    }

    /** Returns whether the machine obeys an order to reboot. */
    public boolean canReboot() {
        return !installed || pending != Damage.REBOOT;
    }

    /** Returns whether the engine fails the agent's check. */
    public boolean isBroken() {
        return damage == Damage.ENGINE;
    }
}
