/**
 * Drives HAProxy: one process for all sites on the shared ports, and one for each load balancer with ports of its own,
 * so that such a port, if it is taken or changed, concerns no other. Members come and go by its Runtime API (management
 * guide, section 9.3); a reload carries the healthy ones over in the configuration.
 */
@NullMarked
package dev.covey.agent.elastic.balancer.haproxy;

import org.jspecify.annotations.NullMarked;
