package dev.covey.agent.guests.instances;

import dev.covey.agent.guests.instances.RunRecords.LastRun;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the next action for an instance. It is a pure function of these components, and the first rule that applies
 * wins. {@code LifecycleDecisionTest} has the rules as a table.
 *
 * @param state what the agent expects
 * @param found what the engine shows
 * @param lastRun whether the instance is recorded on the disk as running
 */
record LifecycleDecision(RunState state, Found found, HandoverState handover, LastRun lastRun, Set<Fact> facts) {

    /** An instance as its engine shows it. */
    enum Found {
        ABSENT,
        STOPPED,
        RUNNING
    }

    /** A condition that is independent of the state. */
    enum Fact {
        VIRTUAL_MACHINE,
        /** The assignment says that it should not run. */
        WANTED_STOPPED,
        /** The masters could not complete the assignment. */
        INVALID,
        /** The assignment has a new generation since the last step. */
        REASSIGNED,
        /** A restored cluster has chosen the disk here since the last step. */
        DISK_CHOSEN,
        RESTART_REQUESTED,
        /** This step has already acted on the request to stop or to restart. */
        REQUEST_HANDLED,
        /** The delay after its last failure is not over. */
        BACKING_OFF,
        /** A background call has ended, and nobody has taken its result. */
        CALL_ENDED,
        /** It has the mark {@link InstanceMarks.Mark#EXITED}. */
        EXITED,
        RESTARTS_ALWAYS,
        /** The watchdog has had reason to stop it. */
        LEASE_LAPSED,
        HOST_STOPPING,
        /** Its last status was "active". */
        REPORTED_ACTIVE
    }

    LifecycleAction action() {
        return doubt().or(this::interruption)
                .or(this::migration)
                .orElseGet(() -> found == Found.RUNNING ? whileRunning() : whileStopped());
    }

    private boolean is(Fact fact) {
        return facts.contains(fact);
    }

    /** Nothing may touch an instance that may run elsewhere. */
    private Optional<LifecycleAction> doubt() {
        boolean overruled = is(Fact.RESTART_REQUESTED) || is(Fact.DISK_CHOSEN);
        return switch (handover) {
            case IN_DOUBT -> Optional.of(LifecycleAction.AWAIT_MASTERS);
            case FORGOTTEN -> Optional.of(overruled ? LifecycleAction.RECLAIM : LifecycleAction.AWAIT_USER);
            default -> Optional.empty();
        };
    }

    private Optional<LifecycleAction> interruption() {
        if (is(Fact.BACKING_OFF) && !is(Fact.RESTART_REQUESTED) && !is(Fact.HOST_STOPPING)) {
            return Optional.of(LifecycleAction.BACK_OFF);
        }
        if (is(Fact.CALL_ENDED)) {
            return Optional.of(LifecycleAction.FINISH_CALL);
        }
        if (state == RunState.STOPPED && found == Found.ABSENT && !is(Fact.VIRTUAL_MACHINE)) {
            return Optional.of(LifecycleAction.RECORD_DELETION);
        }
        return is(Fact.INVALID) ? Optional.of(LifecycleAction.FAIL) : Optional.empty();
    }

    private Optional<LifecycleAction> migration() {
        // A virtual machine waits paused in its process, which holds the only copy of its memory here.
        boolean intact = is(Fact.VIRTUAL_MACHINE) ? found == Found.RUNNING : found != Found.ABSENT;
        return switch (handover) {
            case ARRIVED -> Optional.of(intact ? LifecycleAction.TAKE_OVER : LifecycleAction.REFUSE);
            case ARRIVED_STOPPED -> Optional.of(LifecycleAction.ACCEPT_STOPPED);
            case REFUSED -> Optional.of(LifecycleAction.REFUSE);
            case ABANDONED -> Optional.of(LifecycleAction.END_ABANDONED);
            case STALE_COPY -> Optional.of(LifecycleAction.DELETE_STALE_COPY);
            case NONE, IN_DOUBT, FORGOTTEN -> Optional.empty();
        };
    }

    private boolean hasOpenRequest() {
        return (is(Fact.WANTED_STOPPED) || is(Fact.RESTART_REQUESTED)) && !is(Fact.REQUEST_HANDLED);
    }

    private boolean shouldRun() {
        return !is(Fact.WANTED_STOPPED) && !is(Fact.EXITED);
    }

    private boolean goesDownWithHost() {
        return is(Fact.HOST_STOPPING) && shouldRun();
    }

    private LifecycleAction whileRunning() {
        return is(Fact.WANTED_STOPPED) || hasOpenRequest() ? LifecycleAction.SHUT_DOWN : LifecycleAction.SUPERVISE;
    }

    private LifecycleAction whileStopped() {
        Optional<LifecycleAction> end = switch (state) {
            case UNKNOWN -> shouldRun() ? endWithoutAgent() : Optional.empty();
            case FENCED -> Optional.of(LifecycleAction.RECORD_LEASE_EXPIRY);
            // What was stopped for a shutdown or for a migration is no longer recorded as running.
            case RUNNING -> hasOpenRequest() || lastRun == LastRun.ENDED ? orderedEnd() : Optional.of(unexpectedEnd());
            case CHANGING -> orderedEnd();
            case NEW, ABSENT, STOPPED -> Optional.empty();
        };
        return end.orElseGet(this::afterEnd);
    }

    private Optional<LifecycleAction> endWithoutAgent() {
        boolean fenced = found == Found.STOPPED && is(Fact.LEASE_LAPSED);
        return switch (lastRun) {
            case ENDED -> Optional.empty();
            case IN_EARLIER_BOOT -> Optional.of(LifecycleAction.RECORD_HOST_CRASH);
            case IN_THIS_BOOT ->
                Optional.of(fenced ? LifecycleAction.RECORD_LEASE_EXPIRY : LifecycleAction.RECORD_EXIT);
        };
    }

    private Optional<LifecycleAction> orderedEnd() {
        return goesDownWithHost() && is(Fact.REPORTED_ACTIVE)
                ? Optional.of(LifecycleAction.RECORD_HOST_SHUTDOWN)
                : Optional.empty();
    }

    private LifecycleAction unexpectedEnd() {
        if (is(Fact.LEASE_LAPSED)) {
            return LifecycleAction.RECORD_LEASE_EXPIRY;
        }
        // A new generation may be the cure, so it is tried at once and has not failed yet.
        return goesDownWithHost() || is(Fact.REASSIGNED) ? LifecycleAction.RECORD_EXIT : LifecycleAction.RECORD_CRASH;
    }

    private LifecycleAction afterEnd() {
        if (hasOpenRequest()) {
            return LifecycleAction.RESET;
        }
        if (goesDownWithHost()) {
            return LifecycleAction.AWAIT_BOOT;
        }
        if (is(Fact.EXITED) && !is(Fact.RESTARTS_ALWAYS)) {
            return LifecycleAction.STAY_EXITED;
        }
        return is(Fact.WANTED_STOPPED) && found == Found.STOPPED
                ? LifecycleAction.STAY_STOPPED
                : LifecycleAction.BRING_UP;
    }
}
