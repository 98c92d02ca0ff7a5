package dev.covey.agent.balancer;

/** Thrown when a load balancer cannot be started or updated. The message is shown to users. */
public final class ProxyException extends Exception {

    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for users. */
    public ProxyException(String why) {
        super(why);
    }

    /** Creates an exception with a message for users and a cause. */
    public ProxyException(String why, Throwable cause) {
        super(why, cause);
    }
}
