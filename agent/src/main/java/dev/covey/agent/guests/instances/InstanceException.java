package dev.covey.agent.guests.instances;

import dev.covey.model.ProblemException;
import java.io.EOFException;
import java.nio.file.FileSystemException;
import java.util.Objects;

/** Thrown when an operation on an instance or image fails. The message is shown to users. */
public final class InstanceException extends Exception {

    private static final long serialVersionUID = 1L;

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

    /** Wraps a failure whose message is meant for users. */
    public InstanceException(Exception cause) {
        super(reason(cause), cause);
    }

    /** Creates an exception with a message for users. */
    public InstanceException(String message) {
        super(message);
    }

    /** Creates an exception with a message for users and a cause. */
    public InstanceException(String message, Throwable cause) {
        super(message, cause);
    }
}
