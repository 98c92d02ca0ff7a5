/**
 * Cluster time: the active master's wall clock, replicated and never going backwards. All dates are
 * compared with it; leases and timeouts use the monotonic clock.
 *
 * <p>Commits that depend on the time also store it, so an idle cluster writes nothing and a new
 * leader never starts earlier than a past decision.
 *
 * <p>The wall clock is followed while it is within 60 seconds of the other masters or, on a single
 * master, jumps by at most an hour. Otherwise time advances by the monotonic clock and a {@link
 * dev.covey.runtime.clustertime.ClockJump} is reported, until an administrator confirms it or the
 * clock is corrected.
 */
@NullMarked
package dev.covey.runtime.clustertime;

import org.jspecify.annotations.NullMarked;
