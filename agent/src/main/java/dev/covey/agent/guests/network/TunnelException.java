package dev.covey.agent.guests.network;

/** Thrown when a tunnel or another network setting cannot be configured. The message is shown to users. */
public final class TunnelException extends Exception {

    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for users. */
    public TunnelException(String why) {
        super(why);
    }

    /** Creates an exception with a message for users and a cause. */
    public TunnelException(String why, Throwable cause) {
        super(why, cause);
    }
}
