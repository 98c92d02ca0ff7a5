package dev.covey.model.cluster;

import dev.covey.model.OpenEnum;
import dev.covey.model.ResourceStatus;
import dev.covey.model.SinceLevel;
import dev.covey.model.StateEnum;
import java.util.List;

/**
 * The observed state of a cluster.
 *
 * @param why the reason for the state, in one sentence
 * @param warnings for administrators, such as an even number of masters
 */
public record ClusterStatus(State state, String why, List<String> warnings) implements ResourceStatus {

    /** The lifecycle states of a cluster. */
    @OpenEnum(fallback = "DEGRADED")
    public enum State implements StateEnum {
        PROVISIONING,
        ACTIVE,
        DEGRADED,
        /** A service or a job that is to run nothing. */
        @SinceLevel(3)
        STOPPED,
        /** No majority confirms a leader. The API derives this state; it is never stored. */
        UNAVAILABLE,
        ARCHIVED
    }

    public ClusterStatus {
        warnings = List.copyOf(warnings);
    }
}
