/**
 * Drives HAProxy: one process for each load balancer, so that a port that is taken, or a change, concerns no other.
 * Members come and go by its Runtime API (management guide, section 9.3); a reload carries the healthy ones over in the
 * configuration.
 */
@NullMarked
package dev.covey.agent.elastic.balancer.haproxy;

import org.jspecify.annotations.NullMarked;
