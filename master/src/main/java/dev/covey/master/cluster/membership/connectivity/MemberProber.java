package dev.covey.master.cluster.membership.connectivity;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this master can reach the other masters and witnesses. Callers share a round of probes that is running
 * or has just started, so many requests cause few connections. Safe from any thread.
 */
public final class MemberProber {

    private static final Duration REUSE = Duration.ofMillis(200);

    private final Executor executor;
    private final Clock clock;
    private final AddressChoice choice;
    private @Nullable ProbeRound round;
    private long startedAt;

    /** Tells which address of another member's network link this machine uses. Must not block. */
    @FunctionalInterface
    public interface AddressChoice {
        /** Returns one of the network link's hosts. */
        String host(String node, NodeLink link, NodePorts ports);
    }

    /** Runs its probes on an executor that may block. */
    public MemberProber(Executor executor, Clock clock, AddressChoice choice) {
        this.choice = choice;
        this.executor = executor;
        this.clock = clock;
    }

    /** Returns a round over every port that the master {@code self} needs of the others. */
    public synchronized ProbeRound start(String self, Resources resources, Duration timeout) {
        if (round == null || (round.isDone() && clock.since(startedAt).compareTo(REUSE) > 0)) {
            Map<String, List<HostPort>> targets = new LinkedHashMap<>();
            resources.list(CoreKinds.NODE).stream()
                    .filter(node -> node.spec().mayVote() && !node.id().equals(self))
                    .forEach(node -> targets.put(node.id(), endpoints(node.id(), node.spec())));
            round = new ProbeRound(targets, timeout, executor, clock);
            startedAt = clock.nanos();
        }
        return round;
    }

    private List<HostPort> endpoints(String id, NodeSpec node) {
        NodePorts ports = node.ports();
        List<Integer> needed =
                node.master() ? List.of(ports.https(), ports.agents(), ports.raft()) : List.of(ports.raft());
        return node.links().stream()
                .map(link -> choice.host(id, link, ports))
                .flatMap(host -> needed.stream().map(port -> new HostPort(host, port)))
                .toList();
    }
}
