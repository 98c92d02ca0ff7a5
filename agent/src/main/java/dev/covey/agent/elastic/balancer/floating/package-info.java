/**
 * Holds the floating addresses of load balancers. keepalived elects the holder among the workers by VRRP, so an address
 * moves without masters and without agents. See decision 50.
 */
@NullMarked
package dev.covey.agent.elastic.balancer.floating;

import org.jspecify.annotations.NullMarked;
