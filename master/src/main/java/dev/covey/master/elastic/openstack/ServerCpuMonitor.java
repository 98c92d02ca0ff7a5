package dev.covey.master.elastic.openstack;

import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The recent CPU usage of servers in clouds. Thread-safe; one thread at a time polls a cluster. */
public final class ServerCpuMonitor {
    private static final Duration HISTORY = Duration.ofMinutes(6);
    private static final Duration RESOLUTION = Duration.ofSeconds(10);

    private final Clock clock;
    private final InstantSource time;
    private final Map<String, StackCpuPoller> clusters = new ConcurrentHashMap<>();

    /**
     * The usage of a server at one moment.
     *
     * @param usage share of all its CPUs, 0-1
     */
    public record CpuSample(Instant at, double usage) {}

    /** Paces requests by the clock and dates samples by cluster time. */
    public ServerCpuMonitor(Clock clock, InstantSource time) {
        this.clock = clock;
        this.time = time;
    }

    /** Polls those of the serving instances that are due. Failures are only logged. */
    void poll(OpenStackSession session, DesiredStack order, Set<String> serving) {
        clusters.computeIfAbsent(order.owner(), _ -> new StackCpuPoller(order.name(), clock, time))
                .poll(session, serving);
    }

    void forget(String cluster) {
        clusters.remove(cluster);
    }

    /** Returns an instance's usage every ten seconds, oldest first, with gaps where it is unknown. */
    public List<CpuSample> history(String cluster, String instance) {
        StackCpuPoller poller = clusters.get(cluster);
        if (poller == null) {
            return List.of();
        }
        // Slightly in the past, because the caller's "now" was read before this one.
        Instant end = time.instant().minus(RESOLUTION.dividedBy(2));
        return Stream.iterate(end.minus(HISTORY), at -> !at.isAfter(end), at -> at.plus(RESOLUTION))
                .flatMap(at -> poller.usage(instance, at).map(usage -> new CpuSample(at, usage)).stream())
                .toList();
    }
}
