package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;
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
 * @param absence what a restarting node has announced; absent in the other states
 */
@OmitsAbsentFields
public record NodeStatus(
        State state, Instant since, String why, String version, List<String> warnings, Optional<PlannedAbsence> absence)
        implements ResourceStatus {

    /** The lifecycle states of a node. */
    public enum State implements StateEnum {
        JOINING,
        READY,
        /** It has announced a planned absence, which has not lasted too long yet. It gets no new work. */
        RESTARTING,
        LOST,
        REMOVED
    }

    public NodeStatus {
        warnings = List.copyOf(warnings);
        FieldChecks.maxCount("warnings", warnings.size(), 32);
    }

    /** Creates the status of a node that is not restarting. */
    public NodeStatus(State state, Instant since, String why, String version, List<String> warnings) {
        this(state, since, why, version, warnings, Optional.empty());
    }

    /** Returns whether clients should be sent to the node's inbounds and load balancers, which outlive its agent. */
    public boolean takesTraffic() {
        return state == State.READY || absence.equals(Optional.of(PlannedAbsence.AGENT_RESTART));
    }

    /** Returns whether the node's last reports still hold, because it is ready or has announced its absence. */
    public boolean hasCurrentReports() {
        return state == State.READY || state == State.RESTARTING;
    }

    /** Returns whether the node's machine is rebooting or powering off. */
    public boolean stopsMachine() {
        return absence.filter(PlannedAbsence::stopsMachine).isPresent();
    }

    /** Returns why a ready node is slow. It keeps its roles, its vote and its work. */
    public Optional<String> slowness() {
        return state == State.READY && !why.isEmpty() ? Optional.of(why) : Optional.empty();
    }
}
