package dev.covey.model.vpn;

import dev.covey.model.OpenEnum;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;

/**
 * What the probes of an exit have found.
 *
 * @param why Where and why it is down; empty otherwise.
 */
public record ExitStatus(State state, String why) implements ResourceStatus {
    /** The status of an exit on which no worker reports. */
    public static final ExitStatus UNUSED = new ExitStatus(State.UNUSED, "");

    /** An exit is down if it is down on any of its workers. */
    @OpenEnum(fallback = "PENDING")
    public enum State implements StateEnum {
        UNUSED,
        PENDING,
        UP,
        DOWN
    }
}
