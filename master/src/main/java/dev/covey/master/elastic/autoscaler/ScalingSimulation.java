package dev.covey.master.elastic.autoscaler;

import dev.covey.model.elastic.ScalingPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Runs the autoscaler against a hypothetical load. Pure.
 *
 * @param scale the scaling policy, which stays the same throughout the simulation
 */
public record ScalingSimulation(ScalingPolicy scale) {

    private static final Duration STEP = Duration.ofSeconds(10);

    /** Startup plus warm-up time of a new instance. */
    private static final Duration START = Duration.ofSeconds(40);

    /**
     * The load from a point in time onwards.
     *
     * @param work in the metric's unit; for CPU, the number of fully busy instances
     */
    public record Demand(Duration from, double work) {}

    /** A simulated change of size. */
    public record Change(Duration at, int size, String why) {}

    /**
     * Runs the simulation.
     *
     * @param size initial number of instances
     * @param demands in chronological order
     */
    public List<Change> play(int size, List<Demand> demands, Duration length) {
        Autoscaler autoscaler = new Autoscaler(scale);
        List<Change> changes = new ArrayList<>();
        List<LoadSample> history = new ArrayList<>();
        Deque<Duration> starting = new ArrayDeque<>();
        Duration shrunk = Duration.ofDays(-1);
        int wanted = size;
        for (Duration now = Duration.ZERO; now.compareTo(length) <= 0; now = now.plus(STEP)) {
            while (!starting.isEmpty() && starting.peek().plus(START).compareTo(now) <= 0) {
                starting.remove();
            }
            history = later(history, at(demands, now), Math.max(1, wanted - starting.size()));
            Autoscaler.Decision decision = autoscaler.decide(wanted, history, now.minus(shrunk));
            if (decision.size() != wanted) {
                changes.add(new Change(now, decision.size(), decision.why()));
                shrunk = decision.size() < wanted ? now : shrunk;
                for (int more = wanted; more < decision.size(); more++) {
                    starting.add(now);
                }
                wanted = decision.size();
            }
        }
        return List.copyOf(changes);
    }

    private double at(List<Demand> demands, Duration now) {
        return demands.stream()
                        .filter(demand -> demand.from().compareTo(now) <= 0)
                        .reduce((_, later) -> later)
                        .map(Demand::work)
                        .orElse(0.0)
                / scale.capacity();
    }

    /** Advances the history by one step, capping CPU load at the available capacity. */
    private List<LoadSample> later(List<LoadSample> history, double work, int ready) {
        List<LoadSample> later = new ArrayList<>();
        for (LoadSample load : history) {
            Duration ago = load.ago().plus(STEP);
            if (ago.compareTo(Autoscaler.WINDOW) <= 0) {
                later.add(new LoadSample(ago, load.work(), load.heard(), load.silent()));
            }
        }
        double done = scale.metric() == ScalingPolicy.Metric.CPU ? Math.min(work, ready) : work;
        later.add(new LoadSample(Duration.ZERO, done, ready, 0));
        return later;
    }
}
