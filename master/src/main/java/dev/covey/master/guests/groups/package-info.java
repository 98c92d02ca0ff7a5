/**
 * The stored state of groups of instances: their spread, roll-outs, load balancers and cloud stacks. The code for
 * elastic clusters writes these rows. The scheduler and the code for instances are lower layers, and only read them.
 * This feature depends on no other feature.
 */
@NullMarked
package dev.covey.master.guests.groups;

import org.jspecify.annotations.NullMarked;
