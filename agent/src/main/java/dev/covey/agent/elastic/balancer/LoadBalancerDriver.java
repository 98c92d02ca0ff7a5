package dev.covey.agent.elastic.balancer;

import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.util.List;
import java.util.Set;

/** Runs load balancers on a worker, for example with HAProxy. Calls are idempotent and block. Not thread-safe. */
public interface LoadBalancerDriver {

    /** Returns whether the proxy program is installed, without running it. */
    boolean isAvailable();

    /** Starts or updates a load balancer. Returns the status of its members, including draining ones. */
    List<MemberStatus> serve(BalancerItem balancer) throws LoadBalancerException;

    /**
     * Closes the ports of a load balancer and lets its requests finish; {@link #serve} opens them again.
     *
     * @return whether its last connection has ended
     */
    boolean drain(String balancer) throws LoadBalancerException;

    /** Returns the members' load over the last few seconds. Thread-safe. */
    List<MemberLoad> loads();

    /** Stops all load balancers except the given ones. */
    void keepOnly(Set<String> balancers);
}
