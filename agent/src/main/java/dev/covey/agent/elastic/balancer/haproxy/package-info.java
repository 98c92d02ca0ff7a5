/**
 * Runs and configures HAProxy. One process serves all sites on the shared ports. Each load balancer with ports of its
 * own gets a separate process, so that a port that is taken or changed affects no other load balancer.
 *
 * <p>Members are added and removed through HAProxy's Runtime API (management guide, section 9.3). For a reload, the
 * healthy members are written into the configuration.
 */
@NullMarked
package dev.covey.agent.elastic.balancer.haproxy;

import org.jspecify.annotations.NullMarked;
