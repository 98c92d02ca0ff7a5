/**
 * Maintains the agent's session with the active master. Registration, heartbeats, assignments and reports share one
 * stream and fail together. After a failure the agent reconnects to any known master, but rejects one with a lower
 * epoch.
 */
@NullMarked
package dev.covey.agent.platform.session;

import org.jspecify.annotations.NullMarked;
