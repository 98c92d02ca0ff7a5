package dev.covey.master.platform.operations;

import java.util.List;

/** Runs the operations of one type. Runs on a thread of its own and may block it. */
public interface OperationJob {
    /** The type of operation, such as {@code node-connect}. */
    String type();

    /** The names of its stages, in order; at most 32. */
    List<String> stages();

    /**
     * Returns whether the next active master may restart the job after a failover. If not, for example because its
     * credentials were only in memory, the operation fails with an explanation.
     */
    boolean resumable();

    /**
     * Runs the job.
     *
     * @return the result, such as a node id
     * @throws dev.covey.model.ProblemException for a failure with a known reason
     */
    String run(JobContext context) throws Exception;
}
