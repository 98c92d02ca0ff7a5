package dev.covey.importer.database;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/**
 * Builds the errors for invalid input to an import. An error names the location and never the value, because values may
 * be secrets.
 */
public final class SourceErrors {
    private SourceErrors() {}

    /** Refuses a file that is corrupt or truncated; {@code what} is a clause without a full stop. */
    public static ProblemException damaged(String what) {
        return refusal(
                "source_damaged", "The panel's data is damaged or incomplete: " + what + ". Copy or dump it again.");
    }

    /** Refuses a schema or a value that no known version of the panel has. */
    public static ProblemException unknownVersion(String what) {
        return refusal("source_version", "Covey does not know this version of the panel: " + what + ".");
    }

    /** Refuses a file that is missing, unreadable, too large or of another kind. */
    public static ProblemException unusable(String sentences) {
        return refusal("source_unusable", sentences);
    }

    /** Refuses a file that the system could not read. */
    public static ProblemException unreadable(Path file, IOException cause) {
        String why = cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
        return unusable("Cannot read %s: %s.".formatted(file, why));
    }

    private static ProblemException refusal(String code, String message) {
        return new ProblemException(new Problem.Malformed(code, message + " Nothing was changed."));
    }
}
