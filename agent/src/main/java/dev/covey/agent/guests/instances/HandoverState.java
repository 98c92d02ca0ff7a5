package dev.covey.agent.guests.instances;

/** This worker's part in an instance's migration. It follows from the assignment and the {@link InstanceMarks}. */
enum HandoverState {
    /** No migration affects the instance here. */
    NONE,
    /** The source may have handed it over, and does not know the masters' decision yet. */
    IN_DOUBT,
    /** The source may have handed it over, but the masters do not know that migration, as after a restore. */
    FORGOTTEN,
    /** The source has handed it over, and the masters have abandoned the migration. */
    ABANDONED,
    /** The target has received it, and owns it now. */
    ARRIVED,
    /** The same for an instance that was not running. */
    ARRIVED_STOPPED,
    /** The target owns it, but has refused it or has no record of receiving it. */
    REFUSED,
    /** It has come by a failover. What an aborted migration has left here is not its current state. */
    STALE_COPY
}
