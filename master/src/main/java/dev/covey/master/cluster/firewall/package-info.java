/**
 * The cluster firewall's API: plans, applies, confirms and rolls back changes, and asks nodes for their counters and
 * logs. The package {@code rules} parses and compiles the configuration, and {@code dispatch} delivers the result to
 * the agents.
 */
@NullMarked
package dev.covey.master.cluster.firewall;

import org.jspecify.annotations.NullMarked;
