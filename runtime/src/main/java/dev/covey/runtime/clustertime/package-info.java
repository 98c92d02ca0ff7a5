/**
 * Cluster time: the active master's wall clock, replicated. All dates are compared with it; leases and timeouts use the
 * monotonic clock.
 *
 * <p>Commits that depend on the time also store it, so an idle cluster writes nothing and a new leader never starts
 * earlier than a past decision.
 *
 * <p>The wall clock is followed while it is within 60 seconds of the other masters or, on a single master, jumps by at
 * most an hour or is confirmed by NTP or the workers. That also holds across a restart. Otherwise time advances by the
 * monotonic clock and a {@link dev.covey.runtime.clustertime.ClockJump} is reported, until the clock is corrected or an
 * administrator sets the time. Only that moves it backwards (decision 42).
 */
@NullMarked
package dev.covey.runtime.clustertime;

import org.jspecify.annotations.NullMarked;
