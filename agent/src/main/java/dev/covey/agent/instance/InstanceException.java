package dev.covey.agent.instance;

/** Thrown when an operation on a container or image fails. The message is shown to users. */
public final class InstanceException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for users. */
    public InstanceException(String message) {
        super(message);
    }

    /** Creates an exception with a message for users and a cause. */
    public InstanceException(String message, Throwable cause) {
        super(message, cause);
    }
}
