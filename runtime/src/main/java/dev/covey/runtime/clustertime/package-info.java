/**
 * Cluster time: the active master's wall clock, replicated. All dates are compared with it; leases and timeouts use the
 * monotonic clock.
 *
 * <p>Commits that depend on the time also store it, so an idle cluster writes nothing and a new leader never starts
 * earlier than a past decision.
 *
 * <p>Cluster time follows the wall clock while that clock is within 60 seconds of the other masters' clocks. On a
 * single master, cluster time follows a jump of at most an hour, or a jump that NTP or the workers confirm. These rules
 * also apply across a restart. In all other cases cluster time advances by the monotonic clock and a
 * {@link dev.covey.runtime.clustertime.ClockJump} is reported, until the clock is corrected or an administrator sets
 * the time. Only an administrator can move cluster time backwards (decision 42).
 */
@NullMarked
package dev.covey.runtime.clustertime;

import org.jspecify.annotations.NullMarked;
