package dev.covey.master.control.elastic;

import dev.covey.model.Scale;
import java.time.Instant;
import java.util.List;

/** How much instances have to do. Never in the store: a new active master starts with nothing. */
public interface Loads {

    /**
     * What was measured of one instance at one moment.
     *
     * @param at cluster time
     * @param amount in the unit of the measure; of processors a share, 0-1
     */
    record Point(Instant at, double amount) {}

    /**
     * At most the last ten minutes, oldest first.
     *
     * @param place who says so: a node or a cloud
     * @param instance id; empty for the whole node
     */
    List<Point> of(String place, String instance, Scale.Measure measure);

    /**
     * Returns for what share of the time, 0-1, work waited in an instance on a worker; oldest
     * first.
     */
    default List<Point> waiting(String node, String instance) {
        return List.of();
    }
}
