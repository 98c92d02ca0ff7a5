package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.host.ContentionReader;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.InstanceLoad;
import dev.covey.wire.v1.PortItem;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Measures how much CPU one container uses, how much CPU it demands, and whether requests are queued in it. For one
 * thread at a time.
 *
 * <p>Demand is the usage during the time in which the container was not stalled. Time spent waiting for a CPU scales
 * the usage up instead of being added to it. An idle container on a busy machine therefore still counts as idle.
 */
final class ContainerLoadMeter {
    private static final int SAMPLES = 10;
    private static final double MAX_STALLED = 0.99;

    private final String container;
    private final InstanceItem instance;
    private final ControlGroups groups;
    private final ContentionReader contention;
    private final DistressDetector distress;
    private final int[] queued = new int[SAMPLES];
    private final double[] estimatedPressure = new double[SAMPLES];
    private int next;
    private boolean groupMissing;
    private Optional<Counters> previous = Optional.empty();

    private record Counters(ControlGroups.Usage usage, ControlGroups.CpuWait waited) {}

    ContainerLoadMeter(String container, InstanceItem instance, ControlGroups groups, ContentionReader contention) {
        this.container = container;
        this.instance = instance;
        this.groups = groups;
        this.contention = contention;
        this.distress = new DistressDetector(container, groups, contention);
    }

    /** Samples what the kernel has no counter for. */
    void sample() {
        if (groupMissing) {
            return; // each attempt would search the whole hierarchy
        }
        List<String> threads = groups.threads(container);
        Set<Integer> ports =
                instance.getPortsList().stream().map(PortItem::getInside).collect(Collectors.toSet());
        queued[next] = threads.isEmpty() || ports.isEmpty() || instance.hasMachine()
                ? 0
                : contention.queuedConnections(threads.getFirst(), ports);
        // Without PSI per group (cgroup v1), the machine's pressure counts while it has work to do.
        boolean hasPressure = previous.filter(
                        last -> last.waited().pressureNanos().isPresent())
                .isPresent();
        estimatedPressure[next] =
                !hasPressure && threads.stream().anyMatch(contention::isRunnable) ? contention.machinePressure() : 0;
        next = (next + 1) % SAMPLES;
    }

    /** Returns the load since the previous call; nothing at the first. */
    Optional<InstanceLoad> read(Duration elapsed, double stealRatio) {
        Optional<Counters> before = previous;
        Optional<Counters> now = groups.read(container).map(usage -> new Counters(usage, groups.cpuWait(container)));
        previous = now;
        groupMissing = now.isEmpty();
        InstanceLoad.Distress found = groupMissing ? InstanceLoad.Distress.NONE : distress.read(elapsed);
        return before.flatMap(from -> now.map(to -> load(from, to, (double) elapsed.toNanos(), stealRatio)
                .setDistress(found)
                .build()));
    }

    private InstanceLoad.Builder load(Counters from, Counters to, double nanos, double stealRatio) {
        double cores = (to.usage().cpuNanos() - from.usage().cpuNanos()) / nanos;
        // Without a limit, one processor counts as full load. Many servers cannot use more.
        double used = Math.clamp(instance.getCpuMillis() == 0 ? cores : cores * 1000 / instance.getCpuMillis(), 0, 1);
        double stalled = stalled(from.waited(), to.waited(), nanos);
        // The median ignores a health check that happened to be in the queue.
        int standingQueue = Arrays.stream(queued).sorted().toArray()[(SAMPLES - 1) / 2];
        return InstanceLoad.newBuilder()
                .setId(instance.getId())
                .setCpu(used)
                .setMemoryUsedBytes(to.usage().memoryBytes())
                .setCpuDemand(Math.min(1, used * (1 + stealRatio) / (1 - stalled)))
                .setCpuStalled(stalled)
                .setQueuedRequests(standingQueue)
                .setHasClients(hasClients());
    }

    /** The sockets of a virtual machine are not visible, so it always may have clients. */
    private boolean hasClients() {
        return instance.hasNetwork()
                && instance.getPortsCount() > 0
                && (instance.hasMachine()
                        || groups.threads(container).stream().limit(1).anyMatch(contention::hasClients));
    }

    /** Pressure includes throttling, so the larger one counts, not the sum. */
    private double stalled(ControlGroups.CpuWait from, ControlGroups.CpuWait to, double nanos) {
        double throttled = (to.throttledNanos() - from.throttledNanos()) / nanos;
        double pressure = from.pressureNanos().isPresent() && to.pressureNanos().isPresent()
                ? (to.pressureNanos().getAsLong() - from.pressureNanos().getAsLong()) / nanos
                : Arrays.stream(estimatedPressure).average().orElse(0);
        return Math.clamp(Math.max(throttled, pressure), 0, MAX_STALLED);
    }
}
