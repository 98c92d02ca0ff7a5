package dev.covey.master.elastic.control;

import dev.covey.model.elastic.ScalingPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Supplies instance load metrics to the autoscaler. The metrics are never stored, so a new active master starts without
 * any.
 */
public interface InstanceLoadSource {

    /**
     * One load sample of one instance.
     *
     * @param at cluster time
     * @param amount in the metric's unit; for CPU, a fraction from 0 to 1
     */
    record Point(Instant at, double amount) {}

    /**
     * Returns up to ten minutes of samples, oldest first.
     *
     * @param place the node or cloud that reported them
     * @param instance the instance's id; empty for the whole node
     */
    List<Point> of(String place, String instance, ScalingPolicy.Metric metric);

    /** Returns for what share of the time, 0-1, work waited in an instance on a worker; oldest first. */
    default List<Point> waiting(String node, String instance) {
        return List.of();
    }

    /** Returns the latest sample of whether an instance in a network has a client: 1 if so, else 0. */
    default Optional<Point> clients(String node, String instance) {
        return Optional.empty();
    }
}
