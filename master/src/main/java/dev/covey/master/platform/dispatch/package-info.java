/**
 * The active master's side of the agent protocol.
 *
 * <p>{@link dev.covey.master.platform.dispatch.AgentDispatcher} is a step machine that runs for one leader term. It
 * sends each node a full set of assignments and then deltas, stores reports, and acknowledges heartbeats only after
 * confirming leadership. Assignments are never stored. A new active master compares their hashes, and resends nothing
 * to workers that are up to date.
 *
 * <p>The dispatcher leaves the content of assignments to the features. A feature assigns a kind of resource with an
 * {@link dev.covey.master.platform.dispatch.AssignmentSource} and takes part in sessions with a
 * {@link dev.covey.master.platform.dispatch.DispatchFeature}. The wiring lists them.
 */
@NullMarked
package dev.covey.master.platform.dispatch;

import org.jspecify.annotations.NullMarked;
