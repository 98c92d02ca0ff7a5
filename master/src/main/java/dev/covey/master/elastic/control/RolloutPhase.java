package dev.covey.master.elastic.control;

import dev.covey.model.StateEnum;

/** Where the rollout of one version stands. {@link RolloutStatus} derives it, so it is never stored. */
public enum RolloutPhase implements StateEnum {
    /** The release command has yet to succeed, and no instance of the version may start. */
    RELEASING,
    /** Instances are being started or replaced. */
    PROGRESSING,
    /** The progress deadline has passed. The controller keeps trying. */
    STALLED,
    /** The canary instances are healthy, and the others wait for another rollout. */
    PAUSED,
    /** The mode is lazy or the cluster is stopped, so only new instances get the version. */
    DEFERRED,
    /** A user has stopped the instance of a stateful service, which gets the version after its start. */
    BLOCKED,
    /** All instances have had the version and been healthy. */
    COMPLETE,
    /** The version has failed, and there is no earlier one to return to. The controller keeps trying. */
    FAILED,
    /** The version has failed, and the last healthy one has been restored. */
    ROLLED_BACK,
    /** A newer version was set before this one was complete. */
    SUPERSEDED;

    /** Returns whether the controller is working on the rollout, so that the progress deadline applies. */
    public boolean isRunning() {
        return switch (this) {
            case RELEASING, PROGRESSING, STALLED -> true;
            case PAUSED, DEFERRED, BLOCKED, COMPLETE, FAILED, ROLLED_BACK, SUPERSEDED -> false;
        };
    }
}
