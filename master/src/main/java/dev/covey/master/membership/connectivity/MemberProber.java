package dev.covey.master.membership.connectivity;

import dev.covey.model.HostPort;
import dev.covey.model.NodePorts;
import dev.covey.model.NodeSpec;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Probes the other masters and witnesses for a master. Callers share a round that is running or has
 * just started, so many requests cause few connections. Safe from any thread.
 */
public final class MemberProber {

    private static final Duration REUSE = Duration.ofMillis(200);

    private final Executor executor;
    private final Clock clock;
    private @Nullable ProbeRound round;
    private long startedAt;

    /** Runs its probes on an executor that may block. */
    public MemberProber(Executor executor, Clock clock) {
        this.executor = executor;
        this.clock = clock;
    }

    /** Returns a round over every port that the master {@code self} needs of the others. */
    public synchronized ProbeRound start(String self, Resources resources, Duration timeout) {
        if (round == null || (round.isDone() && clock.since(startedAt).compareTo(REUSE) > 0)) {
            Map<String, List<HostPort>> targets = new LinkedHashMap<>();
            resources.list(Type.NODE).stream()
                    .filter(node -> node.spec().mayVote() && !node.id().equals(self))
                    .forEach(node -> targets.put(node.id(), endpoints(node.spec())));
            round = new ProbeRound(targets, timeout, executor, clock);
            startedAt = clock.nanos();
        }
        return round;
    }

    private static List<HostPort> endpoints(NodeSpec node) {
        NodePorts ports = node.ports();
        List<Integer> needed =
                node.master()
                        ? List.of(ports.https(), ports.agents(), ports.raft())
                        : List.of(ports.raft());
        return node.links().stream()
                .flatMap(link -> needed.stream().map(port -> new HostPort(link.address(), port)))
                .toList();
    }
}
