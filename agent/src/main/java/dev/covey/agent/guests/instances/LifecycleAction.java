package dev.covey.agent.guests.instances;

/** What {@link LifecycleDecision} can choose, and {@link LifecycleEffects} performs. */
enum LifecycleAction {
    /** Does nothing until the masters have decided on the migration. */
    AWAIT_MASTERS,
    /** Does nothing until a user chooses the disk here. */
    AWAIT_USER,
    /** Forgets that the instance may have migrated away. */
    RECLAIM,
    /** Reports the last failure again. */
    BACK_OFF,
    /** Takes the result of a background call. */
    FINISH_CALL,
    /** Reports the error in the assignment, and leaves the process as it is. */
    FAIL,

    /** Starts what a migration has brought. */
    TAKE_OVER,
    /** Accepts what a migration has brought, and leaves it stopped. */
    ACCEPT_STOPPED,
    /** Promises never to start it here, so that the masters can give it back to the source. */
    REFUSE,
    /** Ends the process that an abandoned migration has left on the source. */
    END_ABANDONED,
    /** Deletes what an aborted migration has left on the target. */
    DELETE_STALE_COPY,

    /** Records that another program has deleted a stopped container, so that its new disk does not pass for the old. */
    RECORD_DELETION,
    RECORD_HOST_CRASH,
    RECORD_HOST_SHUTDOWN,
    /** Records a stop by the watchdog. It starts again whatever its restart policy. */
    RECORD_LEASE_EXPIRY,
    /** Records an end that nobody has asked for, and applies the restart policy. */
    RECORD_EXIT,
    /** Like {@link #RECORD_EXIT}, and delays the next start. */
    RECORD_CRASH,

    /** Forgets what has kept a stopped instance from starting again. */
    RESET,
    /** Like {@link #RESET}, and stops its process in the background. */
    SHUT_DOWN,
    /** Checks the lease, the limits and the health of a running instance, and applies new settings. */
    SUPERVISE,

    /** Starts nothing on a machine that is going down. An instance that has stopped can still migrate. */
    AWAIT_BOOT,
    STAY_EXITED,
    STAY_STOPPED,
    /** Gets the image, creates or rebuilds the instance, and starts it if it should run. */
    BRING_UP
}
