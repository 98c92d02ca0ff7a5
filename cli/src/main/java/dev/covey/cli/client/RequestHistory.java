package dev.covey.cli.client;

import dev.covey.model.Problem;

/**
 * Remembers the responses to the requests of one command, so that the command's error message claims no more than is
 * known. Thread-safe.
 */
public final class RequestHistory {

    private volatile boolean wrote;
    private volatile boolean stale;

    /** Records a successful request. */
    void add(String method, String path, ApiReply reply) {
        stale = reply.staleSeconds().isPresent();
        if (!method.equals("GET") && !path.contains("plan=true") && !path.endsWith(":plan")) {
            wrote = true;
        }
    }

    /** Returns whether the last answer came from a copy that no quorum has confirmed. */
    public boolean isStale() {
        return stale;
    }

    /** Returns the text of a refusal. That nothing was done holds for its request, but not for earlier ones. */
    String qualify(String refusal) {
        return wrote ? refusal.replace(Problem.NOTHING_DONE, "The command's earlier changes remain.") : refusal;
    }

    /** Returns the error to print. A command that misses something in an outdated answer must not deny it. */
    public CliException qualify(CliException error) {
        return stale && error.exit() == ExitCode.NOT_FOUND && error.problem().isEmpty()
                ? new CliException(
                        ExitCode.UNAVAILABLE,
                        "This master did not find it, but its data may be outdated. Try again, or ask another master.")
                : error;
    }
}
