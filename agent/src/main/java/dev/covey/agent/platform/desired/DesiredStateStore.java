package dev.covey.agent.platform.desired;

import dev.covey.agent.platform.time.ClusterTimeEstimate;
import java.io.IOException;
import java.util.Optional;

/** Persists the desired state across restarts of the agent. Not thread-safe. */
public interface DesiredStateStore {

    /** Returns whether the store was damaged. The loaded state is then valid but may be outdated. */
    boolean damaged();

    /** Returns the last cluster time that was saved before the store was opened. */
    Optional<ClusterTimeEstimate.Mark> time();

    /** Saves changes and returns once they are durable. */
    void save(DesiredState.Changes changes, ClusterTimeEstimate.Mark now) throws IOException;

    /** Returns whether items that were removed or replaced, and their secrets, are still on the disk. */
    boolean holdsOutdatedItems();

    /** Writes the current state anew, without outdated items. */
    void rewrite(ClusterTimeEstimate.Mark now) throws IOException;

    /** Saves only the cluster time. */
    void saveTime(ClusterTimeEstimate.Mark now) throws IOException;
}
