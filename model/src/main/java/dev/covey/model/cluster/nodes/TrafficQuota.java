package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;

/**
 * The traffic that a hosting provider allows a server in a month.
 *
 * @param trafficQuotaBytes The monthly traffic after which its inbounds are left out of subscriptions; 0 for no quota.
 * @param trafficResetDay The day of the month on which the quota starts again. A shorter month uses its last day.
 * @param trafficDirection The direction of the traffic that counts against the quota.
 */
public record TrafficQuota(
        @Setting(byDefault = "0", min = 0, max = MAX_BYTES, option = "--traffic-quota", format = ValueFormat.TRAFFIC)
        long trafficQuotaBytes,

        @Setting(byDefault = "1", min = 1, max = 31, label = "DAY")
        int trafficResetDay,

        @Setting(byDefault = "\"both\"") Direction trafficDirection) {
    /** The largest quota: 1 PB. */
    public static final long MAX_BYTES = 1_000_000_000_000_000L;

    /** The default settings, which limit nothing. */
    public static final TrafficQuota NONE = new TrafficQuota(0, 1, Direction.BOTH);

    /** What a provider bills. */
    public enum Direction {
        /** The sum of incoming and outgoing traffic. */
        BOTH,
        /** Only outgoing traffic. */
        OUT,
        /** Incoming or outgoing traffic, whichever is larger in the month. */
        LARGER
    }

    public TrafficQuota {
        FieldChecks.range("trafficQuotaBytes", trafficQuotaBytes, 0, MAX_BYTES);
        FieldChecks.range("trafficResetDay", trafficResetDay, 1, 31);
    }

    /** Returns how much of a month's traffic counts against the quota. */
    public long usedBytes(long receivedBytes, long sentBytes) {
        return switch (trafficDirection) {
            case BOTH -> receivedBytes + sentBytes;
            case OUT -> sentBytes;
            case LARGER -> Math.max(receivedBytes, sentBytes);
        };
    }
}
