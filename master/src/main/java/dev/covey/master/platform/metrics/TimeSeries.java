package dev.covey.master.platform.metrics;

import java.time.Instant;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The averages of one measurement over a fixed number of equal steps, in a ring. Not thread-safe. */
final class TimeSeries {
    static final int STEPS = 360;

    private final int stepSeconds;

    /** NaN for a step without a measurement. */
    private final float[] averages = new float[STEPS];

    /** The number of the latest step since 1970, and how many measurements it has. */
    private long latest;

    private int count;

    TimeSeries(int stepSeconds) {
        this.stepSeconds = stepSeconds;
        Arrays.fill(averages, Float.NaN);
    }

    void add(Instant at, double value) {
        long step = Math.floorDiv(at.getEpochSecond(), stepSeconds);
        if (step != latest) {
            // Clears the steps that were skipped, or that lie ahead after the clock was set back.
            long first = Math.min(step, latest) + 1;
            for (long i = 0; i < Math.min(STEPS, Math.abs(step - latest)); i++) {
                averages[index(first + i)] = Float.NaN;
            }
            latest = step;
            count = 0;
        }
        count++;
        double before = count == 1 ? 0 : averages[index(step)];
        averages[index(step)] = (float) (before + (value - before) / count);
    }

    /** Returns the averages by the start of their step, from the step that contains the given time. */
    NavigableMap<Instant, Double> since(Instant from) {
        NavigableMap<Instant, Double> found = new TreeMap<>();
        long first = Math.max(latest - STEPS + 1, Math.floorDiv(from.getEpochSecond(), stepSeconds));
        for (long step = first; step <= latest; step++) {
            float average = averages[index(step)];
            if (!Float.isNaN(average)) {
                found.put(Instant.ofEpochSecond(step * stepSeconds), Math.round(average * 1000.0) / 1000.0);
            }
        }
        return found;
    }

    boolean endsBefore(Instant time) {
        return (latest + 1) * stepSeconds <= time.getEpochSecond();
    }

    private static int index(long step) {
        return Math.floorMod(step, STEPS);
    }
}
