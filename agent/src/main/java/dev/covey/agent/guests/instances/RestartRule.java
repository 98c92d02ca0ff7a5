package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceExit;
import dev.covey.wire.v1.InstanceItem;

/** An instance's restart policy, as its worker applies it. */
enum RestartRule {
    ALWAYS,
    ON_FAILURE,
    /** Like {@link #ON_FAILURE}, but the exit code counts only if the agent saw it end on a running host. */
    UNTIL_DONE,
    NEVER,
    /** Like {@link #NEVER}, but only an end that the agent saw on a running host counts. */
    UNTIL_EXIT,
    /** Like {@link #NEVER}, and it does not start again after a power cut either. */
    ONCE;

    static RestartRule of(InstanceItem instance) {
        return switch (instance.getRestartPolicy()) {
            case "onFailure" -> ON_FAILURE;
            case "untilDone" -> UNTIL_DONE;
            case "never" -> NEVER;
            case "untilExit" -> UNTIL_EXIT;
            case "once" -> ONCE;
            default -> ALWAYS;
        };
    }

    /**
     * Returns whether an instance stays stopped after an end that nobody has asked for.
     *
     * @param byItself false if the host's shutdown or the engine may have ended it, after which a server also exits
     *     with 0
     */
    boolean leavesStopped(InstanceExit exit, boolean byItself) {
        return switch (this) {
            case ALWAYS -> false;
            case ON_FAILURE -> exit.endedCleanly();
            case UNTIL_DONE -> byItself && exit.isCompletion();
            case UNTIL_EXIT -> byItself && exit.isCausedByInstance();
            case NEVER, ONCE -> true;
        };
    }
}
