package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.MemberLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Computes request rates and connection counts for the members of one load balancer. One thread updates it; any thread
 * may read it.
 */
final class BackendMetrics {

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private final Clock clock;
    private volatile List<MemberLoad> loads = List.of();
    private Map<String, Long> before = Map.of();
    private long readAt;

    BackendMetrics(Clock clock) {
        this.clock = clock;
        this.readAt = clock.nanos();
    }

    /** Samples the servers' counters. */
    void count(Collection<HaproxyRuntimeApi.Server> servers) {
        Duration passed = clock.since(readAt);
        if (passed.compareTo(SAMPLE_INTERVAL) < 0) {
            return;
        }
        readAt = clock.nanos();
        Map<String, Long> last = before;
        List<MemberLoad> now = new ArrayList<>();
        for (HaproxyRuntimeApi.Server server : servers) {
            Long then = last.get(server.name());
            // Counters restart from zero in a new process.
            if (then != null && then <= server.requests()) {
                double seconds = passed.toNanos() / 1e9;
                now.add(MemberLoad.newBuilder()
                        .setInstance(server.name())
                        .setRequestsPerSecond((server.requests() - then) / seconds)
                        .setConnections(server.connections())
                        .build());
            }
        }
        before = servers.stream()
                .collect(Collectors.toMap(HaproxyRuntimeApi.Server::name, HaproxyRuntimeApi.Server::requests));
        loads = List.copyOf(now);
    }

    List<MemberLoad> loads() {
        return loads;
    }
}
