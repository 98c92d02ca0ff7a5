package dev.covey.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of a node, written by the membership controller. Live metrics (CPU, traffic) are never stored.
 *
 * @param since cluster time of the last state change
 * @param why the reason for the state; for a ready node, why it is slow
 * @param version the node's Covey version; empty until its first report
 * @param warnings such as "Xray is missing: …" or a stepped clock
 */
public record NodeStatus(State state, Instant since, String why, String version, List<String> warnings)
        implements ResourceStatus {

    /** The lifecycle states of a node. */
    public enum State implements StateEnum {
        JOINING,
        READY,
        LOST,
        REMOVED
    }

    public NodeStatus {
        warnings = List.copyOf(warnings);
        FieldChecks.maxCount("warnings", warnings.size(), 32);
    }

    /** Returns why a ready node is slow. It keeps its roles, its vote and its work. */
    public Optional<String> slowness() {
        return state == State.READY && !why.isEmpty() ? Optional.of(why) : Optional.empty();
    }
}
