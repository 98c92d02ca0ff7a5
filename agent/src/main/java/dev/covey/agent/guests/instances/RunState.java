package dev.covey.agent.guests.instances;

/**
 * What an agent expects of an instance's process. The difference from what the engine shows tells a crash from an
 * ordered stop. {@code docs/instance-lifecycle.md} has the diagram.
 */
enum RunState {
    /** This agent has not looked at it yet. Only {@link RunRecords} says whether it was running. */
    UNKNOWN,
    /** It has never run on this worker. It has no data, so the masters may move it if it cannot start. */
    NEW,
    /** The engine does not have it, but it may have files here. */
    ABSENT,
    /** The engine has it, and its last end is accounted for. */
    STOPPED,
    /** It runs, and nobody has asked it to stop. */
    RUNNING,
    /** It was running without a lease, so the watchdog stops it. */
    FENCED,
    /** Covey is stopping, rebuilding or migrating it, so it may end or vanish. */
    CHANGING;

    /** What changes the state. */
    enum Event {
        /** It was started, or it was found running and may go on. */
        RUNS,
        /** It was found running without a lease. */
        LOST_LEASE,
        /** Covey is about to stop its process. */
        STOP_ORDERED,
        /** A migration or a background call has it now. */
        HANDED_OFF,
        FOUND_STOPPED,
        FOUND_ABSENT,
        FOUND_NO_DISK
    }

    /** Returns the state after an event. */
    RunState on(Event event) {
        return switch (event) {
            case RUNS -> RUNNING;
            case LOST_LEASE -> FENCED;
            case STOP_ORDERED -> this == FENCED ? FENCED : CHANGING;
            case HANDED_OFF -> this == RUNNING || this == STOPPED ? CHANGING : this;
            case FOUND_STOPPED -> this == NEW ? NEW : STOPPED;
            case FOUND_ABSENT -> this == NEW ? NEW : ABSENT;
            case FOUND_NO_DISK -> NEW;
        };
    }
}
