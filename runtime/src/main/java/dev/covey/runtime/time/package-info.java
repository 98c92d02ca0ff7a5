/**
 * Access to time. No other production package reads the system clocks.
 *
 * <p>Leases, timeouts and intervals use the monotonic {@link dev.covey.runtime.time.Clock#nanos()}. The wall clock is
 * for display, certificates and, on the active master, cluster time.
 */
@NullMarked
package dev.covey.runtime.time;

import org.jspecify.annotations.NullMarked;
