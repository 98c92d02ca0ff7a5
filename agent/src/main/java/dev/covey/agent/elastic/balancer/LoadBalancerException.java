package dev.covey.agent.elastic.balancer;

/** Thrown when a load balancer cannot be started or updated. The message is shown to users. */
public final class LoadBalancerException extends Exception {

    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for users. */
    public LoadBalancerException(String why) {
        super(why);
    }

    /** Creates an exception with a message for users and a cause. */
    public LoadBalancerException(String why, Throwable cause) {
        super(why, cause);
    }
}
