package dev.covey.model;

import java.io.Serial;

/** Propagates a {@link Problem} to the API or CLI layer that reports it. Has no stack trace. */
public final class ProblemException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final transient Problem problem;

    /** Creates an exception for the problem. */
    public ProblemException(Problem problem) {
        super(problem.code() + ": " + problem.message(), null, false, false);
        this.problem = problem;
    }

    /** Returns the problem to report. */
    public Problem problem() {
        return problem;
    }
}
