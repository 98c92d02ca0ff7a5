package dev.covey.agent.platform.requests;

import dev.covey.model.ProblemException;
import java.io.EOFException;
import java.nio.file.FileSystemException;
import java.util.Objects;

/** A failure of work on this node, with a message for the person who asked for the work. */
public class TaskException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates a failure with a sentence for people. */
    public TaskException(String message) {
        super(message);
    }

    /** Creates a failure with a sentence for people, and its cause. */
    public TaskException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns a failure as a sentence for users. The JDK's messages are often only a path. */
    public static String reason(Exception failure) {
        return switch (failure) {
            case ProblemException refusal -> refusal.problem().message();
            case FileSystemException file
            when file.getReason() == null -> "%s: %s".formatted(file.getClass().getSimpleName(), file.getFile());
            case EOFException _ -> "The other side closed the connection.";
            default ->
                Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName());
        };
    }
}
