package dev.covey.master.elastic.autoscaler;

import java.time.Duration;

/**
 * The load of a cluster's instances at one moment.
 *
 * @param ago the age of the sample
 * @param work the sum of the instances' utilizations, where 1 is one fully used instance
 * @param heard the number of instances that reported metrics
 * @param silent the number of instances that were serving but reported no metrics
 * @param waiting the number of instances in which requests waited, in a queue or for a CPU
 */
public record LoadSample(Duration ago, double work, int heard, int silent, int waiting) {
    /** A moment at which no request waited. */
    public LoadSample(Duration ago, double work, int heard, int silent) {
        this(ago, work, heard, silent, 0);
    }

    /** Returns the average utilization, from 0 to 1. */
    public double share() {
        return heard == 0 ? 0 : work / heard;
    }
}
