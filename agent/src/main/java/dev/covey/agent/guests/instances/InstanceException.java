package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.requests.TaskException;

/** Thrown when an operation on an instance or image fails. The message is shown to users. */
public final class InstanceException extends TaskException {

    private static final long serialVersionUID = 1L;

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
