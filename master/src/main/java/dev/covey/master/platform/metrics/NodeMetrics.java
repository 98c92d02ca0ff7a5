package dev.covey.master.platform.metrics;

import dev.covey.master.platform.http.OmittedIfEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One sample of a node's metrics.
 *
 * @param cpu share of all cores, 0-1
 * @param online users seen within the last minute
 * @param at cluster time
 * @param clockAheadMillis how far its wall clock was ahead of cluster time; absent while that is not settled
 * @param silentPeers the public keys of the workers that do not answer through its tunnel; absent if there are none
 */
public record NodeMetrics(
        String node,
        double cpu,
        long memoryUsedBytes,
        long memoryTotalBytes,
        long rxBytesPerSecond,
        long txBytesPerSecond,
        long diskUsedBytes,
        long diskTotalBytes,
        int online,
        Instant at,
        Optional<Long> clockAheadMillis,
        List<InboundMetrics> inbounds,
        List<LinkMetrics> links,
        List<InstanceMetrics> instances,
        List<MemberMetrics> members,
        List<BalancerMetrics> balancers,
        @OmittedIfEmpty Optional<List<String>> silentPeers) {
    /** Copies the lists. */
    public NodeMetrics {
        inbounds = List.copyOf(inbounds);
        links = List.copyOf(links);
        instances = List.copyOf(instances);
        members = List.copyOf(members);
        balancers = List.copyOf(balancers);
    }

    /** Returns this node's load balancer metrics for an instance, if reported. */
    public Optional<MemberMetrics> member(String instance) {
        return members.stream().filter(m -> m.instance().equals(instance)).findFirst();
    }

    /** Returns the metrics of an instance on this node, if reported. */
    public Optional<InstanceMetrics> instance(String id) {
        return instances.stream().filter(i -> i.id().equals(id)).findFirst();
    }

    /**
     * An instance on the node.
     *
     * @param cpu share of its flavor's processors, 0-1
     * @param hasClients whether a client is connected; measured only in a network, with published ports
     */
    public record InstanceMetrics(
            String id,
            double cpu,
            long memoryUsedBytes,
            ContentionFigures contention,
            boolean hasClients,
            Optional<Distress> distress) {
        /** Creates the figures of an instance that is in order. */
        public InstanceMetrics(
                String id, double cpu, long memoryUsedBytes, ContentionFigures contention, boolean hasClients) {
            this(id, cpu, memoryUsedBytes, contention, hasClients, Optional.empty());
        }
    }

    /** What is wrong inside an instance that is running. */
    public enum Distress {
        OUT_OF_MEMORY,
        BLOCKED_ON_DISK,
        PAUSED
    }

    /**
     * How much an instance's work has to wait.
     *
     * @param cpuDemand the share of its flavor's processors that it would use without throttling, pressure and steal
     *     time, 0-1
     * @param cpuStalled share of the time in which it waited for a CPU, 0-1
     * @param queuedRequests connections that it has not accepted yet
     */
    public record ContentionFigures(double cpuDemand, double cpuStalled, int queuedRequests) {}

    /**
     * The traffic that this node's load balancers forward to an instance.
     *
     * @param requestsPerSecond for TCP, new connections per second
     * @param connections open connections
     */
    public record MemberMetrics(String instance, double requestsPerSecond, int connections) {}

    /**
     * The traffic of one load balancer on this node.
     *
     * @param requestsPerSecond for TCP, new connections per second
     * @param errorsPerSecond answers with status 5xx; for TCP, failed connections
     */
    public record BalancerMetrics(String id, double requestsPerSecond, double errorsPerSecond) {}

    /**
     * One inbound of the node.
     *
     * @param online users seen within the last minute
     */
    public record InboundMetrics(String id, int online, long bytesPerSecond) {}

    /**
     * The health of one network link to a master that has several, as this node sees it.
     *
     * @param master its node id
     * @param inUse whether the link is in use
     * @param roundTripMicros 0 if it never responded
     * @param late fraction of probes that were late or lost, 0-1
     */
    public record LinkMetrics(
            String master, String address, boolean reachable, boolean inUse, long roundTripMicros, double late) {}

    /**
     * The metrics and online users in one heartbeat.
     *
     * @param usersByInbound the same users, by the ids of the inbounds that have seen them
     */
    public record Beat(
            NodeMetrics figures,
            Set<Long> users,
            Map<String, Set<Long>> usersByInbound,
            Optional<UplinkCounters> uplink) {
        /** Creates a heartbeat without the counters of an uplink. */
        public Beat(NodeMetrics figures, Set<Long> users) {
            this(figures, users, Map.of(), Optional.empty());
        }

        /** Copies the set. */
        public Beat {
            users = Set.copyOf(users);
            usersByInbound = Map.copyOf(usersByInbound);
        }
    }
}
