package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceExit;
import dev.covey.wire.v1.InstanceItem;

/** An instance's restart policy, as its worker applies it. */
enum RestartRule {
    ALWAYS,
    ON_FAILURE,
    NEVER,
    /** Like {@link #NEVER}, and it does not start again after a power cut either. */
    ONCE;

    static RestartRule of(InstanceItem instance) {
        return switch (instance.getRestartPolicy()) {
            case "onFailure" -> ON_FAILURE;
            case "never" -> NEVER;
            case "once" -> ONCE;
            default -> ALWAYS;
        };
    }

    /** Returns whether an instance stays stopped after an end that nobody has asked for. */
    boolean leavesStopped(InstanceExit exit) {
        return this == ON_FAILURE ? exit.endedCleanly() : this != ALWAYS;
    }
}
