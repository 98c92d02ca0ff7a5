package dev.covey.master.guests.instances.status;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes a lost worker from a network outage of a whole zone. When all workers of a zone, or of the cluster,
 * become unresponsive together, the network is the likely cause. Moving their instances at once would lose the
 * instances' disks. The workers do not all reconnect at the same moment, so the first worker to return does not end the
 * wait for the others. Used for one pass, by one thread.
 */
final class ZoneOutageDetector {

    /** How long a zone must be unreachable before its instances are rescheduled. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    /** How long the others have to follow the first worker that returns, however long the outage. */
    private static final Duration RETURN_GRACE = Duration.ofSeconds(30);

    /**
     * Two missed heartbeats. Workers that lose their connection together sent their last heartbeats at different times.
     */
    private static final Duration QUIET = Duration.ofSeconds(5);

    private final WorkerSilenceTracker silence;
    private final Instant time;
    private final Set<String> held = new HashSet<>();

    /**
     * Finds the workers whose instances must wait.
     *
     * @param cutOff workers that became unresponsive as a group, with their last heartbeat before that; kept between
     *     passes and updated here
     */
    ZoneOutageDetector(Resources resources, WorkerSilenceTracker silence, Instant time, Map<String, Long> cutOff) {
        this.silence = silence;
        this.time = time;
        List<Resource<NodeSpec, NodeStatus>> workers = resources.list(CoreKinds.NODE).stream()
                .filter(n -> n.spec().worker())
                .filter(n -> since(n, NodeStatus.State.REMOVED).isEmpty())
                .filter(n -> since(n, NodeStatus.State.RESTARTING).isEmpty())
                .toList();
        examine(workers, cutOff);
        workers.stream()
                .filter(n -> !n.spec().zone().isEmpty())
                .collect(Collectors.groupingBy(n -> n.spec().zone()))
                .values()
                .forEach(zone -> examine(zone, cutOff));
        cutOff.entrySet()
                .removeIf(e ->
                        silence.lastHeard(e.getKey()) != e.getValue() || silence.isSilentFor(e.getKey(), GRACE_PERIOD));
        held.addAll(cutOff.keySet());
    }

    /** Returns whether this worker's instances should be rescheduled now. A singleton also waits for its lease. */
    boolean shouldReschedule(String node) {
        return silence.isLost(node) && !held.contains(node);
    }

    private void examine(List<Resource<NodeSpec, NodeStatus>> group, Map<String, Long> cutOff) {
        if (group.size() > 1
                && group.stream().allMatch(n -> silence.isSilentFor(n.id(), QUIET))
                && group.stream().anyMatch(n -> silence.isSilent(n.id()))) {
            group.forEach(n -> cutOff.put(n.id(), silence.lastHeard(n.id())));
        }
        group.stream()
                .filter(n -> since(n, NodeStatus.State.READY).isPresent())
                .min(Comparator.comparing(n -> n.status().orElseThrow().since()))
                .ifPresent(first -> holdStragglers(group, first));
    }

    /** Uses stored node states, so it also works for a master that did not see the outage begin. */
    private void holdStragglers(List<Resource<NodeSpec, NodeStatus>> group, Resource<NodeSpec, NodeStatus> first) {
        Instant returned = first.status().orElseThrow().since();
        boolean recent = time.isBefore(returned.plus(RETURN_GRACE));
        for (Resource<NodeSpec, NodeStatus> worker : group) {
            boolean lostTogether = since(worker, NodeStatus.State.LOST)
                    .filter(lost ->
                            lost.isBefore(returned) && lost.isAfter(first.meta().createdAt()))
                    .isPresent();
            if (lostTogether && (recent || !silence.isSilentFor(worker.id(), GRACE_PERIOD))) {
                held.add(worker.id());
            }
        }
    }

    private static Optional<Instant> since(Resource<NodeSpec, NodeStatus> node, NodeStatus.State state) {
        return node.status().filter(status -> status.state() == state).map(NodeStatus::since);
    }
}
