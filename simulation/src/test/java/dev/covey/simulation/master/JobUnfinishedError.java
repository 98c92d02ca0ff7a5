package dev.covey.simulation.master;

/**
 * Thrown by a simulated job instead of blocking. The master runs the job again later, and its operation stays running.
 * It is an error so that it passes the code that turns a job's exceptions into failures.
 */
public final class JobUnfinishedError extends Error {

    private static final long serialVersionUID = 1;

    /** Has no message, because only the simulated master sees it. */
    public JobUnfinishedError() {}
}
