package dev.covey.node.agent;

import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.session.LeaseRenewal;
import dev.covey.agent.platform.session.ProbeRunner;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NodeRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A product that runs in a node's agent. Its constructor starts it, and closing it stops none of its workloads. The
 * default methods suit a product that has no part in the respective task. Thread-safe.
 */
interface AgentProduct extends AutoCloseable {
    /** Returns the tasks for the masters' requests. */
    default Map<NodeRequest.TaskCase, NodeTask> tasks() {
        return Map.of();
    }

    /** Adds its part of a heartbeat. Must not block. */
    default void addTo(Metrics.Builder metrics) {}

    /** Adds what it offers. It looks for its programs each time, because they may be installed later. */
    default void addTo(Capacity.Builder capacity) {}

    /** Returns its leases, which the session renews. */
    default Optional<LeaseRenewal> leases() {
        return Optional.empty();
    }

    /** Returns what runs the active master's probes. */
    default Optional<ProbeRunner> prober() {
        return Optional.empty();
    }

    /** Returns whether it serves users, even without a master. */
    default boolean serves() {
        return false;
    }

    /** Tries its engines, and names what they can run, such as "containers". Blocks for at most 30 seconds. */
    default List<String> working() {
        return List.of();
    }

    /** Has its reconcilers take a step soon. */
    default void wake() {}

    /**
     * Is told that the machine has begun to shut down, which may be minutes before {@link #shutDown}. Must not block.
     */
    default void beginShutdown() {}

    /** Shuts its workloads down because the machine does. Blocks, and returns a sentence for each failure. */
    default List<String> shutDown() {
        return List.of();
    }

    /** Makes {@link #close} stop its daemon instead of leaving it running. */
    default void stopDaemonOnClose() {}

    @Override
    void close();
}
