package dev.covey.master.scheduler;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A worker and its allocated resources during scheduling. For one thread. */
public final class Host {

    /** CPU overcommit factor. Memory and disk are not overcommitted. */
    private static final int CPU_PROMISES = 4;

    /** Reserved for the operating system and Covey. */
    private static final long OWN_MEMORY_BYTES = 256L << 20;

    private static final long OWN_DISK_BYTES = 1L << 30;

    private final String id;
    private final String zone;
    private final Optional<String> closed;
    private final Room all;
    private final Set<Integer> ports = new HashSet<>();
    private final Set<String> apart = new HashSet<>();
    private final Set<String> together = new HashSet<>();
    private long cpuMillis;
    private long memoryBytes;
    private long diskBytes;

    /**
     * The capacity that a worker reports.
     *
     * @param leash whether it has a singleton watchdog
     * @param tunnels whether it supports private network tunnels
     */
    public record Room(
            int cpuMillis, long memoryBytes, long diskBytes, boolean leash, boolean tunnels) {}

    /**
     * Creates a worker with nothing allocated.
     *
     * @param closed why it is unschedulable, such as {@code not ready}; empty if it is schedulable
     */
    public Host(String id, String zone, Optional<String> closed, Room all) {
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
    public void take(Need need) {
        cpuMillis += need.cpuMillis();
        memoryBytes += need.memoryBytes();
        diskBytes += need.diskBytes();
        ports.addAll(need.ports());
        if (!need.wish().apart().isEmpty()) {
            apart.add(need.wish().apart());
        }
        if (!need.wish().together().isEmpty()) {
            together.add(need.wish().together());
        }
    }

    /** Marks a port as in use. */
    public void occupy(int port) {
        ports.add(port);
    }

    /** Returns whether this worker is schedulable and runs the instance's affinity group. */
    boolean draws(Need need) {
        return closed.isEmpty() && together.contains(need.wish().together());
    }

    /** Returns why the instance cannot run here; null if it can. */
    @org.jspecify.annotations.Nullable
    Obstacle obstacle(Need need) {
        if (!need.wish().node().isEmpty() && !need.wish().node().equals(id)) {
            return Obstacle.ANOTHER_NODE;
        }
        if (!need.wish().zone().isEmpty() && !need.wish().zone().equals(zone)) {
            return Obstacle.ANOTHER_ZONE;
        }
        if (closed.isPresent()) {
            return Obstacle.CLOSED;
        }
        if (need.failedOn().contains(id)) {
            return Obstacle.FAILED;
        }
        if (need.leash() && !all.leash()) {
            return Obstacle.LEASH;
        }
        if (need.network() && !all.tunnels()) {
            return Obstacle.NETWORK;
        }
        if (apart.contains(need.wish().apart())) {
            return Obstacle.APART;
        }
        if (need.ports().stream().anyMatch(ports::contains)) {
            return Obstacle.PORTS;
        }
        return room(need);
    }

    private @org.jspecify.annotations.Nullable Obstacle room(Need need) {
        if (memoryBytes + need.memoryBytes() > all.memoryBytes() - OWN_MEMORY_BYTES) {
            return Obstacle.MEMORY;
        }
        if (diskBytes + need.diskBytes() > all.diskBytes() - OWN_DISK_BYTES) {
            return Obstacle.DISK;
        }
        long promised = (long) all.cpuMillis() * CPU_PROMISES;
        return need.cpuMillis() > all.cpuMillis() || cpuMillis + need.cpuMillis() > promised
                ? Obstacle.CPU
                : null;
    }

    /** Returns why this worker is unschedulable; empty if it is not. */
    String closed() {
        return closed.orElse("");
    }

    /** Returns the unallocated memory. */
    long freeMemoryBytes() {
        return Math.max(0, all.memoryBytes() - OWN_MEMORY_BYTES - memoryBytes);
    }

    /**
     * Returns the scheduling score: the highest allocated fraction of CPU, memory or disk. May
     * exceed 1.
     */
    double load() {
        double memory = share(memoryBytes, all.memoryBytes());
        double cpu = share(cpuMillis, (long) all.cpuMillis() * CPU_PROMISES);
        return Math.max(Math.max(memory, cpu), share(diskBytes, all.diskBytes()));
    }

    private static double share(long part, long whole) {
        return whole <= 0 ? 1 : (double) part / whole;
    }
}
