/**
 * The stored state of groups of instances: their spread, roll-outs, load balancers and cloud stacks. The elastic
 * clusters own these rows; the scheduler and instances, which lie below them, read them. This feature uses no other.
 */
@NullMarked
package dev.covey.master.guests.groups;

import org.jspecify.annotations.NullMarked;
