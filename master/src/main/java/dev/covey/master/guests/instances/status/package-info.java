/** Decides where each instance runs and what state it is in: placement, failover and the leases of singletons. */
@NullMarked
package dev.covey.master.guests.instances.status;

import org.jspecify.annotations.NullMarked;
