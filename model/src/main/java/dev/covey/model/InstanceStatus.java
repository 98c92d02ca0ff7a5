package dev.covey.model;

/**
 * The observed state and placement of an instance.
 *
 * @param node id of the assigned worker; empty while unscheduled
 * @param why the reason for the state, in one sentence
 * @param before id of the previous worker; empty if it was never moved
 */
public record InstanceStatus(State state, String node, String why, String before)
        implements ResourceStatus {

    /** Creates the status of an instance that was never moved. */
    public InstanceStatus(State state, String node, String why) {
        this(state, node, why, "");
    }

    /** The lifecycle states of an instance. */
    public enum State implements StateEnum {
        /** Not scheduled yet, or being prepared by its worker. */
        PENDING,
        RUNNING,
        STOPPED,
        FAILED,
        /**
         * A singleton that is stopping, and starts on another worker once it has certainly stopped.
         */
        MOVING,
        /**
         * Its worker is unreachable, so it may still be running. A singleton's lease is not
         * renewed.
         */
        UNREACHABLE;

        /** Returns whether a singleton's lease on its worker is no longer renewed. */
        public boolean isWithdrawn() {
            return this == MOVING || this == UNREACHABLE;
        }
    }
}
