/**
 * Maintains what Covey has set up on a machine, where other programs can change it.
 *
 * <p>A feature describes each table, route, kernel setting or limit as a {@code HostResource} and gives it to a
 * {@code ResourceKeeper}. {@code HostState} compares all of them with the machine, repairs those that differ, and
 * reports the node as degraded if a repair fails. See decision 89.
 */
@NullMarked
package dev.covey.agent.platform.hoststate;

import org.jspecify.annotations.NullMarked;
