package dev.covey.master.guests.scheduler;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.claims.ClaimedItem;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A worker and its allocated resources during scheduling. For one thread. */
public final class CandidateNode {

    /** CPU overcommit factor. Memory and disk are not overcommitted. */
    private static final int CPU_OVERCOMMIT = 4;

    /** Most containers hardly use their processors, so more of them may share one. */
    private static final int CONTAINER_CPU_OVERCOMMIT = 16;

    /** Reserved for the operating system and Covey. */
    private static final long OWN_MEMORY_BYTES = 256L << 20;

    private static final long OWN_DISK_BYTES = 1L << 30;

    /** What a worker can have too little of, in the order in which that is reported. */
    private static final List<UnschedulableReason> SHORTFALLS = List.of(
            UnschedulableReason.NO_WATCHDOG,
            UnschedulableReason.NETWORK,
            UnschedulableReason.APART,
            UnschedulableReason.PORTS,
            UnschedulableReason.MEMORY,
            UnschedulableReason.DISK,
            UnschedulableReason.CPU);

    private final String id;
    private final String zone;
    private final Optional<String> closed;
    private final NodeCapacity all;
    private final Set<ClaimedItem.Port> ports = new HashSet<>();
    private final Set<String> apart = new HashSet<>();
    private final Set<String> together = new HashSet<>();
    private long cpuMillis;
    private long memoryBytes;
    private long diskBytes;
    private boolean degraded;

    /**
     * The capacity that a worker reports.
     *
     * @param watchdog whether it has a singleton watchdog
     * @param tunnels whether it supports private network tunnels
     * @param containers whether it has a container engine that answers
     * @param machines absent if it cannot run virtual machines
     */
    public record NodeCapacity(
            int cpuMillis,
            long memoryBytes,
            long diskBytes,
            boolean watchdog,
            boolean tunnels,
            boolean containers,
            Optional<ObservedNode.Machines> machines) {

        /** Creates the capacity of a worker that runs only containers. */
        public NodeCapacity(int cpuMillis, long memoryBytes, long diskBytes, boolean watchdog, boolean tunnels) {
            this(cpuMillis, memoryBytes, diskBytes, watchdog, tunnels, true, Optional.empty());
        }
    }

    /**
     * Creates a worker with nothing allocated.
     *
     * @param closed why it is unschedulable, such as {@code not ready}; empty if it is schedulable
     */
    public CandidateNode(String id, String zone, Optional<String> closed, NodeCapacity all) {
        this.id = id;
        this.zone = zone;
        this.closed = closed;
        this.all = all;
    }

    /** The node's id. */
    public String id() {
        return id;
    }

    /** Allocates an instance's requirements without checking that they fit. */
    public void allocate(ResourceRequirements requirements) {
        cpuMillis += requirements.cpuMillis();
        memoryBytes += requirements.memoryBytes();
        diskBytes += requirements.diskBytes();
        ports.addAll(requirements.ports());
        if (!requirements.placement().apart().isEmpty()) {
            apart.add(requirements.placement().apart());
        }
        if (!requirements.placement().together().isEmpty()) {
            together.add(requirements.placement().together());
        }
    }

    /** Marks it as degraded, so that it gets an instance only if no other worker can take that. */
    void markDegraded() {
        degraded = true;
    }

    boolean isDegraded() {
        return degraded;
    }

    /** Allocates disk space to a volume. */
    void allocateDisk(long bytes) {
        diskBytes += bytes;
    }

    /** Marks a port as in use. */
    public void occupy(ClaimedItem.Port port) {
        ports.add(port);
    }

    /** Returns whether this worker is schedulable and runs the instance's affinity group. */
    boolean hasAffinity(ResourceRequirements requirements) {
        return closed.isEmpty() && together.contains(requirements.placement().together());
    }

    /** Returns why the instance cannot run here; null if it can. */
    @Nullable
    UnschedulableReason obstacle(ResourceRequirements requirements) {
        if (!requirements.placement().node().isEmpty()
                && !requirements.placement().node().equals(id)) {
            return UnschedulableReason.ANOTHER_NODE;
        }
        if (!requirements.placement().zone().isEmpty()
                && !requirements.placement().zone().equals(zone)) {
            return UnschedulableReason.ANOTHER_ZONE;
        }
        if (closed.isPresent()) {
            return UnschedulableReason.CLOSED;
        }
        if (requirements.failedOn().contains(id)) {
            return UnschedulableReason.FAILED;
        }
        return unmetRequirement(requirements);
    }

    /** Returns what this worker lacks, whether or not it is schedulable; null if nothing. */
    private @Nullable UnschedulableReason unmetRequirement(ResourceRequirements requirements) {
        UnschedulableReason lacking = requirements.host().obstacle(id, all);
        if (lacking != null) {
            return lacking;
        }
        for (UnschedulableReason reason : SHORTFALLS) {
            if (shortfall(reason, requirements) > 0) {
                return reason;
            }
        }
        return null;
    }

    /**
     * Returns what this worker would lack, or lack more of, after an instance on it has changed; null if nothing. A
     * worker that is overfull already does not block a change that has nothing to do with that. The registry of claims
     * judges the ports.
     */
    @Nullable
    UnschedulableReason worsenedBy(ResourceRequirements before, ResourceRequirements after) {
        UnschedulableReason lacking = after.host().obstacle(id, all);
        if (lacking != null && lacking != before.host().obstacle(id, all)) {
            return lacking;
        }
        return SHORTFALLS.stream()
                .filter(reason -> reason != UnschedulableReason.PORTS)
                .filter(reason -> shortfall(reason, after) > Math.max(0, shortfall(reason, before)))
                .findFirst()
                .orElse(null);
    }

    /** Returns how much of something is missing; zero or less if there is enough. */
    private long shortfall(UnschedulableReason reason, ResourceRequirements needs) {
        return switch (reason) {
            case NO_WATCHDOG -> needs.watchdog() && !all.watchdog() ? 1 : 0;
            case NETWORK -> needs.network() && !all.tunnels() ? 1 : 0;
            case APART -> apart.contains(needs.placement().apart()) ? 1 : 0;
            case PORTS -> Collections.disjoint(ports, needs.ports()) ? 0 : 1;
            case MEMORY -> memoryBytes + needs.memoryBytes() - (all.memoryBytes() - OWN_MEMORY_BYTES);
            case DISK -> needs.diskBytes() - freeDiskBytes();
            case CPU -> {
                long overcommit = needs.host().machine() ? CPU_OVERCOMMIT : CONTAINER_CPU_OVERCOMMIT;
                yield needs.cpuMillis() - Math.min(all.cpuMillis(), all.cpuMillis() * overcommit - cpuMillis);
            }
            default -> throw new IllegalArgumentException(reason + " is not an amount");
        };
    }

    /** Returns why this worker is unschedulable; empty if it is not. */
    String closed() {
        return closed.orElse("");
    }

    /** Returns the unallocated space in the default pool. */
    public long freeDiskBytes() {
        return Math.max(0, all.diskBytes() - OWN_DISK_BYTES - diskBytes);
    }

    /** Returns the unallocated memory. */
    long freeMemoryBytes() {
        return Math.max(0, all.memoryBytes() - OWN_MEMORY_BYTES - memoryBytes);
    }

    /** Returns the scheduling score: the highest allocated fraction of CPU, memory or disk. May exceed 1. */
    double load() {
        double memory = share(memoryBytes, all.memoryBytes());
        double cpu = share(cpuMillis, (long) all.cpuMillis() * CPU_OVERCOMMIT);
        return Math.max(Math.max(memory, cpu), share(diskBytes, all.diskBytes()));
    }

    private static double share(long part, long total) {
        return total <= 0 ? 1 : (double) part / total;
    }
}
