package dev.covey.agent.instance;

/** Thrown when an operation on a container or image fails. The message is shown to users. */
public final class ContainerException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for users. */
    public ContainerException(String message) {
        super(message);
    }

    /** Creates an exception with a message for users and a cause. */
    public ContainerException(String message, Throwable cause) {
        super(message, cause);
    }
}
