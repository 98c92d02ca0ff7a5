package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress of an operation, written by the operations controller.
 *
 * @param attempt the attempt that this status describes
 * @param stages in order; all are listed from the start
 * @param log the last lines, at most 200
 * @param result the result, such as a node id, or the reason for failure; empty until finished
 */
public record OperationStatus(State state, int attempt, List<Stage> stages, List<String> log, String result)
        implements ResourceStatus {

    private static final int MAX_LINES = 200;

    /** The lifecycle states of an operation. */
    public enum State implements StateEnum {
        PENDING,
        AWAITING_CODE,
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELLED;

        /** True if nothing more will happen unless it is retried. */
        public boolean ended() {
            return this == SUCCEEDED || this == FAILED || this == CANCELLED;
        }
    }

    /**
     * One step.
     *
     * @param message what happened, or why it failed
     */
    public record Stage(
            String name, State state, String message, Optional<Instant> startedAt, Optional<Instant> endedAt) {}

    public OperationStatus {
        stages = List.copyOf(stages);
        FieldChecks.maxCount("stages", stages.size(), 32);
        log = List.copyOf(log.subList(Math.max(0, log.size() - MAX_LINES), log.size()));
    }
}
