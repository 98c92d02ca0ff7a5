/**
 * Runs the instances that the masters assign to this worker on its container engine. Containers keep running when the
 * agent stops or no master is reachable.
 */
@NullMarked
package dev.covey.agent.guests.instances;

import org.jspecify.annotations.NullMarked;
