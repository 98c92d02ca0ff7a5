package dev.covey.agent.elastic.balancer;

import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.BalancerTraffic;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Runs load balancers on a worker, for example with HAProxy. Calls are idempotent and block. Not thread-safe. */
public interface LoadBalancerDriver {

    /** Returns whether the proxy program is installed, without running it. */
    boolean isAvailable();

    /**
     * Brings the shared ports in line with all load balancers of this worker at once. Call it before {@link #serve} and
     * {@link #drain}, which report the outcome for each.
     */
    default void share(Collection<BalancerItem> balancers) {}

    /** Starts or updates a load balancer. Returns the status of its members, including draining ones. */
    List<MemberStatus> serve(BalancerItem balancer) throws LoadBalancerException;

    /**
     * Closes the ports of a load balancer and lets its requests finish; {@link #serve} opens them again.
     *
     * @return whether its last connection has ended
     */
    boolean drain(String balancer) throws LoadBalancerException;

    /**
     * Returns whether this pass saw a member fall silent, so that the next pass should follow soon. Ask once a pass.
     */
    default boolean suspectsMember() {
        return false;
    }

    /** Returns the members' load over the last few seconds. Thread-safe. */
    List<MemberLoad> loads();

    /** Returns the request and error rates of each load balancer. Any thread may call it. */
    List<BalancerTraffic> rates();

    /** Stops all load balancers except the given ones. */
    void keepOnly(Set<String> balancers);
}
