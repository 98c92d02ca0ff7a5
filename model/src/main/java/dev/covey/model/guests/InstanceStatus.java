package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;
import java.util.List;
import java.util.Optional;

/**
 * The observed state and placement of an instance.
 *
 * @param node id of the assigned worker; empty while unscheduled
 * @param why the reason for the state, in one sentence
 * @param before id of the previous worker; empty if it was never moved
 * @param applied absent until its worker reports on it, or the scheduler finds none
 * @param lastExit how its last run ended, unless it was asked to; stays when it starts again
 * @param diskConfirmedIn the incarnation of a restored cluster that knows its own disk to be on that worker
 */
@OmitsAbsentFields
@Copyable
public record InstanceStatus(
        State state,
        String node,
        String why,
        String before,
        Optional<Applied> applied,
        Optional<InstanceExit> lastExit,
        Optional<Long> diskConfirmedIn)
        implements ResourceStatus, InstanceStatusBuilder.With {

    /**
     * How far a worker has applied an instance's specification.
     *
     * @param generation of the specification that the worker has seen
     * @param afterRestart the settings that take effect at the next start
     * @param addresses the IP addresses that a virtual machine's guest agent reports
     */
    public record Applied(long generation, List<String> afterRestart, List<String> addresses) {

        public Applied {
            afterRestart = List.copyOf(afterRestart);
            addresses = List.copyOf(addresses);
        }
    }

    /** Creates the status of an instance that has never ended. */
    public InstanceStatus(State state, String node, String why, String before, Optional<Applied> applied) {
        this(state, node, why, before, applied, Optional.empty(), Optional.empty());
    }

    /** Returns a copy with another last exit. */
    public InstanceStatus after(Optional<InstanceExit> exit) {
        return withLastExit(exit);
    }

    /** Returns a copy whose disk was confirmed in another incarnation. */
    public InstanceStatus confirmedIn(Optional<Long> incarnation) {
        return withDiskConfirmedIn(incarnation);
    }

    /** Creates a status that does not rest on a worker's report. */
    public InstanceStatus(State state, String node, String why, String before) {
        this(state, node, why, before, Optional.empty());
    }

    /** Returns the status of a generation of the specification that no worker can take. */
    public static InstanceStatus unschedulable(String why, long generation) {
        return new InstanceStatus(
                State.PENDING, "", why, "", Optional.of(new Applied(generation, List.of(), List.of())));
    }

    /** Returns a copy with another reason. */
    public InstanceStatus because(String reason) {
        return withWhy(reason);
    }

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
        /** A singleton that is stopping, and starts on another worker once it has certainly stopped. */
        MOVING,
        /** Its worker is unreachable, so it may still be running. A singleton's lease is not renewed. */
        UNREACHABLE,
        /** The cluster was restored, and its worker no longer has its disk. An administrator must decide. */
        BLOCKED;

        /** Returns whether a singleton's lease on its worker is no longer renewed. */
        public boolean isWithdrawn() {
            return this == MOVING || this == UNREACHABLE;
        }
    }

    /** Returns whether this generation of an instance has exited with 0, and stays stopped. */
    public boolean hasCompleted(InstanceSpec spec, long generation) {
        return staysStopped(spec, generation)
                && lastExit.filter(InstanceExit::isCompletion).isPresent();
    }

    /** Returns whether this generation of an instance has exited, and its restart policy leaves it stopped. */
    public boolean staysStopped(InstanceSpec spec, long generation) {
        return state == State.STOPPED
                && spec.wantsToRun()
                && applied.filter(each -> each.generation() == generation).isPresent()
                && spec.onWorker()
                        .flatMap(each ->
                                lastExit.filter(exit -> switch (each.options().restart()) {
                                    case ALWAYS -> false;
                                    case ON_FAILURE -> exit.isCompletion();
                                    case NEVER -> exit.isCausedByInstance();
                                }))
                        .isPresent();
    }
}
