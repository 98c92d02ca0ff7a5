package dev.covey.master.elastic.autoscaler;

import java.time.Duration;

/**
 * What the instances of a cluster did at one moment.
 *
 * @param ago before now
 * @param work the sum of the shares of their processors that they used
 * @param heard how many of them said so
 * @param silent how many served and said nothing
 * @param waiting in how many of them requests waited, in a queue or for a CPU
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
