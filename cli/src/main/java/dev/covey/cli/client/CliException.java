package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import java.io.Serial;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Ends a command with an error message and an exit code. */
public final class CliException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final ExitCode exit;
    private final transient Optional<JsonNode> problem;

    /** Creates an error that the CLI itself detected. */
    public CliException(ExitCode exit, String message) {
        this(exit, message, Optional.empty());
    }

    /** Creates an error from a master's problem response. */
    public CliException(ExitCode exit, String message, Optional<JsonNode> problem) {
        super(message, null, false, false);
        this.exit = exit;
        this.problem = problem;
    }

    /** Returns the exit code. */
    public ExitCode exit() {
        return exit;
    }

    /** Returns the API error code; empty for a local error. */
    public String code() {
        return problem.map(p -> Api.Problem.of(p).code()).orElse("");
    }

    /** Returns the master's problem document, if any. */
    public Optional<JsonNode> problem() {
        return problem;
    }
}
