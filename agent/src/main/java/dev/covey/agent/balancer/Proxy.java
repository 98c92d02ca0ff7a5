package dev.covey.agent.balancer;

import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.util.List;
import java.util.Set;

/** Carries out load balancers. Every call may be repeated. Blocks; for one thread. */
public interface Proxy {

    /** Whether there is something that can; asks nobody. */
    boolean isThere();

    /** Has one serve as it should; returns how its members are, leaving ones included. */
    List<MemberStatus> serve(BalancerItem balancer) throws ProxyException;

    /**
     * Closes the ports of a load balancer and lets its requests finish; {@link #serve} opens them
     * again.
     *
     * @return whether its last connection has ended
     */
    boolean drain(String balancer) throws ProxyException;

    /** What members did within the last seconds. Safe from any thread. */
    List<MemberLoad> loads();

    /** Ends all but these. */
    void keepOnly(Set<String> balancers);
}
