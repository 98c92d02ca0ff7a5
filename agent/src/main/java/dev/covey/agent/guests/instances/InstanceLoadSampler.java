package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.host.ContentionReader;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.InstanceLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures how busy this worker's instances are. The reconcilers say which instances to sample, and the sampler's own
 * steps take the measurements. Any thread may read the result without waiting for the kernel.
 */
public final class InstanceLoadSampler implements StepLoop.Step {
    private static final Duration APART = Duration.ofSeconds(5);

    /** No multiple of the interval of health checks, or every sample could hit one. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(1_270);

    private final ControlGroups groups;
    private final ContentionReader contention;
    private final Clock clock;
    private final Map<String, ContainerLoadMeter> meters = new TreeMap<>();
    private final Map<InstanceEngine.Workload, Map<String, InstanceItem>> watched = new ConcurrentHashMap<>();
    private volatile List<InstanceLoad> loads = List.of();
    private ContentionReader.CpuTicks ticks = new ContentionReader.CpuTicks(0, 0);
    private long readAt;

    /** Creates a sampler that reads cgroup counters. */
    public InstanceLoadSampler(ControlGroups groups, Clock clock) {
        this(groups, new ContentionReader(Path.of("/proc")), clock);
    }

    InstanceLoadSampler(ControlGroups groups, ContentionReader contention, Clock clock) {
        this.groups = groups;
        this.contention = contention;
        this.clock = clock;
        this.readAt = clock.nanos();
    }

    /** Updates the set of instances to sample of one engine. */
    void watch(
            InstanceEngine.Workload workload,
            Map<String, InstanceItem> instances,
            Map<String, InstanceEngine.Container> containers) {
        Map<String, InstanceItem> running = new HashMap<>();
        containers.forEach((id, container) -> {
            InstanceItem instance = instances.get(id);
            if (container.running() && instance != null) {
                running.put(container.id(), instance);
            }
        });
        watched.put(workload, running);
    }

    @Override
    public Duration step(long now) {
        Map<String, InstanceItem> running = new HashMap<>();
        watched.values().forEach(running::putAll);
        meters.keySet().stream().filter(id -> !running.containsKey(id)).forEach(groups::forget);
        meters.keySet().retainAll(running.keySet());
        running.forEach((id, instance) ->
                meters.computeIfAbsent(id, _ -> new ContainerLoadMeter(id, instance, groups, contention)));
        meters.values().forEach(ContainerLoadMeter::sample);
        Duration passed = clock.since(readAt);
        if (passed.compareTo(APART) >= 0) {
            readAt = clock.nanos();
            ContentionReader.CpuTicks before = ticks;
            ticks = contention.ticks();
            double steal = ticks.stealRatioSince(before);
            loads = meters.values().stream()
                    .flatMap(meter -> meter.read(passed, steal).stream())
                    .toList();
        }
        return meters.isEmpty() ? APART : SAMPLE_INTERVAL;
    }

    /** Returns the load over the last few seconds. Newly started instances are omitted. */
    public List<InstanceLoad> read() {
        return loads;
    }
}
