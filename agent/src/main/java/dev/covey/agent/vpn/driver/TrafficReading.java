package dev.covey.agent.vpn.driver;

import java.util.Map;
import java.util.Set;

/**
 * A snapshot of a VPN core's traffic counters. They never decrease while the core runs.
 *
 * @param core id of the running core, new for each start
 * @param users payload bytes by user number
 * @param inbounds traffic and connected users by inbound id
 */
public record TrafficReading(String core, Map<Long, Bytes> users, Map<String, Load> inbounds) {

    /**
     * Byte counts in both directions.
     *
     * @param up from the user
     * @param down to the user
     */
    public record Bytes(long up, long down) {

        /** Zero bytes. */
        public static final Bytes NONE = new Bytes(0, 0);

        /** Returns the sum. */
        public Bytes plus(Bytes other) {
            return new Bytes(up + other.up, down + other.down);
        }
    }

    /**
     * The load of one inbound.
     *
     * @param bytes in both directions, including protocol overhead
     * @param users those currently connected
     */
    public record Load(long bytes, Set<Long> users) {}

    public TrafficReading {
        users = Map.copyOf(users);
        inbounds = Map.copyOf(inbounds);
    }
}
