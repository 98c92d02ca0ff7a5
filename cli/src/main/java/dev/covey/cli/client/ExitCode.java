package dev.covey.cli.client;

import dev.covey.model.Problem;

/** The exit codes of the command line. */
public enum ExitCode {
    DONE(0),
    FAILED(1),
    USAGE(2),
    NOT_FOUND(3),
    CONFLICT(4),
    FORBIDDEN(5),
    UNAVAILABLE(6),
    UNKNOWN(7);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** Returns the process exit status. */
    public int number() {
        return number;
    }

    /** Returns the exit code for a local error. */
    public static ExitCode of(Problem problem) {
        return switch (problem) {
            case Problem.Invalid _, Problem.Malformed _ -> USAGE;
            case Problem.NotFound _ -> NOT_FOUND;
            case Problem.AlreadyExists _,
                    Problem.RevisionMismatch _,
                    Problem.Conflict _,
                    Problem.DestroysData _,
                    Problem.Locked _ -> CONFLICT;
            case Problem.Unauthenticated _, Problem.Forbidden _ -> FORBIDDEN;
            case Problem.Unavailable _ -> UNAVAILABLE;
            case Problem.Unknown _ -> UNKNOWN;
            case Problem.LimitReached _, Problem.Failed _ -> FAILED;
        };
    }

    /** Returns the exit code for an HTTP error status. */
    public static ExitCode ofStatus(int status) {
        return switch (status) {
            case 400, 413, 415 -> USAGE;
            case 401, 403 -> FORBIDDEN;
            case 404 -> NOT_FOUND;
            case 409, 412, 423 -> CONFLICT;
            case 503 -> UNAVAILABLE;
            case 504 -> UNKNOWN;
            default -> FAILED;
        };
    }
}
