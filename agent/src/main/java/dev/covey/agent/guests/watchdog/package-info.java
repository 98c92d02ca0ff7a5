/**
 * Ensures that a singleton instance stops when its worker loses contact with the masters. Each heartbeat renews a
 * lease. The lease counts from the moment the heartbeat was sent, on a clock that also runs during suspend. A watchdog
 * process stops the instance on expiry, even if the agent hangs or dies.
 */
@NullMarked
package dev.covey.agent.guests.watchdog;

import org.jspecify.annotations.NullMarked;
